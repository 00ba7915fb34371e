/** @module-tag slow */
import { act, renderHook } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { createStore } from 'zustand';
import { createSelectorHook } from './selector-hook.ts';

const INITIAL_STATE = { playing: true, clock: 0, speed: 1 };
type TestState = typeof INITIAL_STATE;

test('a selector runs again only after a change to a field that its last call read', () => {
  const useTestStore = createSelectorHook(createStore(() => INITIAL_STATE));
  const selectPausedTime = vi.fn((state: TestState) => (state.playing ? null : state.clock));
  const { result } = renderHook(() => useTestStore(selectPausedTime));
  act(() => useTestStore.setState({ clock: 5, speed: 2 }));
  expect(selectPausedTime).toHaveBeenCalledTimes(1);
  act(() => useTestStore.setState({ playing: false }));
  expect(result.current).toBe(5);
  act(() => useTestStore.setState({ clock: 6 }));
  expect(result.current).toBe(6);
  expect(selectPausedTime).toHaveBeenCalledTimes(3);
});

test('a selector follows the values that it closes over', () => {
  const useTestStore = createSelectorHook(createStore(() => INITIAL_STATE));
  const { result, rerender } = renderHook((factor) => useTestStore(({ speed }) => factor * speed), { initialProps: 2 });
  rerender(3);
  expect(result.current).toBe(3);
});

test('a selector that copies the state depends on every field', () => {
  const useTestStore = createSelectorHook(createStore(() => INITIAL_STATE));
  const { result } = renderHook(() => useTestStore((state) => JSON.stringify({ ...state })));
  act(() => useTestStore.setState({ speed: 2 }));
  expect(result.current).toContain('"speed":2');
});
