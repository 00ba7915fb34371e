import { describe, expect, test } from 'vitest';
import { makeMessage } from '../../../testing/scene.ts';
import { distance } from '../../../geometry/plane.ts';
import { arrangeStage } from '../layout/arrangement.ts';
import { isOldMessage, placePiles } from './pile-placement.ts';

const waiting = (id: number, from: number, to: number, sentAt = 10) =>
  makeMessage(id, { from, to, sentAt, deliverAt: Infinity });

describe('a message is old', () => {
  test('when it waits since before the last step', () => {
    expect(isOldMessage(waiting(1, 1, 2), 20, [])).toBe(true);
    expect(isOldMessage(waiting(1, 1, 2, 30), 20, [])).toBe(false);
  });

  test('unless it arrives by itself, is a client’s, or a later act speaks of it', () => {
    expect(isOldMessage({ ...waiting(1, 1, 2), deliverAt: 99 }, 20, [])).toBe(false);
    expect(isOldMessage(waiting(1, 0, 2), 20, [])).toBe(false);
    expect(isOldMessage(waiting(1, 1, 2), 20, [{ args: { message: 1 } }])).toBe(false);
  });
});

test('both ways of a link have one pile, off the message that still counts', () => {
  const arrangement = arrangeStage({
    width: 946,
    height: 513,
    size: 5,
    cuts: [],
    sides: [],
    moved: new Map(),
    labelled: [],
  });
  const old = [waiting(1, 1, 4), waiting(2, 4, 1), waiting(3, 1, 4), waiting(4, 2, 3)];
  const piles = placePiles(old, [waiting(5, 1, 4, 30)], arrangement);
  expect(piles.map(({ a, b, count }) => [a, b, count])).toEqual([
    [1, 4, 3],
    [2, 3, 1],
  ]);
  const [one, other] = [arrangement.positions[1]!, arrangement.positions[4]!];
  const middle = { x: (one.x + other.x) / 2, y: (one.y + other.y) / 2 };
  expect(distance(piles[0]!.at, middle)).toBeGreaterThan(26);
});
