import { expect, test } from 'vitest';
import { layOutQueues, type WaitingMessage } from './message-queues.ts';

const row = (from: number, to: number, ids: readonly number[], length: number): readonly WaitingMessage[] =>
  ids.map((id) => ({ id, from, to, length }));

test('spreads held messages along their route with the oldest in front, and centers a single message', () => {
  const { fractions, folded } = layOutQueues([...row(1, 2, [1, 2], 300), ...row(3, 4, [3], 300)], 0);
  expect(fractions.get(1)).toBeGreaterThan(fractions.get(2)!);
  expect(fractions.get(3)).toBe(0.5);
  expect(folded.size).toBe(0);
});

test('gives each direction of a link the half that is closer to its receiver', () => {
  const { fractions } = layOutQueues([...row(1, 2, [1, 2], 300), ...row(2, 1, [3, 4], 300)], 0);
  expect(Math.min(...fractions.values())).toBeGreaterThan(0.5);
});

test.each([60, 100, 180, 400])('on a route of %i px, keeps glyphs apart and counts every hidden message', (length) => {
  const ids = [1, 2, 3, 4, 5, 6, 7, 8, 9];
  const { fractions, counts, folded } = layOutQueues(row(1, 2, ids, length), 0);
  const positions = [...new Set(fractions.values())].map((fraction) => fraction * length).sort((a, b) => a - b);
  for (const [i, position] of positions.slice(1).entries()) expect(position - positions[i]!).toBeGreaterThan(19);
  const counted = [...counts.values()].reduce((sum, count) => sum + count, 0);
  expect(counted).toBe(folded.size);
  expect(ids.length - folded.size + counted).toBe(9);
  expect(folded.has(9)).toBe(false);
});

test('keeps the selected message visible, and hides another one instead', () => {
  const some = layOutQueues(row(1, 2, [1, 2, 3, 4, 5, 6], 100), 0);
  const kept = layOutQueues(row(1, 2, [1, 2, 3, 4, 5, 6], 100), 1);
  expect(some.folded.has(1)).toBe(true);
  expect(kept.folded.has(1)).toBe(false);
  expect(kept.folded.size).toBe(some.folded.size);
});
