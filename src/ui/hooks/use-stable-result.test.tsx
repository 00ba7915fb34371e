import { renderHook } from '@testing-library/react';
import { expect, test } from 'vitest';
import { useStableResult } from './use-stable-result.ts';

test('keeps an equal result across renders, and replaces a different one', () => {
  const { result, rerender } = renderHook(() => useStableResult((id: number) => ({ ids: [id] })));
  const first = result.current(1);
  rerender();
  expect(result.current(1)).toBe(first);
  expect(result.current(2)).toEqual({ ids: [2] });
});
