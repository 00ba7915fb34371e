import { expect, test, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { createQueries } from './queries.ts';
import { initialRunState } from './state.ts';

test('the twelve latest timelines are not requested again', async () => {
  const request = vi.fn(async () => null);
  const { fetchTimeline } = createQueries({ store: createStore(() => initialRunState), session: { request } });
  const fetchFrom = (from: number) => fetchTimeline(from, 100, 0);
  for (let from = 0; from <= 12; from++) await fetchFrom(from);
  request.mockClear();

  await fetchFrom(1);
  expect(request).not.toHaveBeenCalled();
  await fetchFrom(0);
  expect(request).toHaveBeenCalledOnce();
});
