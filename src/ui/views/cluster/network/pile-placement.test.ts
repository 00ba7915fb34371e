import { describe, expect, test } from 'vitest';
import { makeMessage } from '../../../testing/scene.ts';
import { distance } from '../../../geometry/plane.ts';
import { layOutClusterView } from '../layout/cluster-layout.ts';
import { isOldMessage, placePiles } from './pile-placement.ts';

const heldMessage = (id: number, from: number, to: number, sentAt = 10) =>
  makeMessage(id, { from, to, sentAt, deliverAt: Infinity });

// Old messages on a link are drawn as one pile with a count. `isOldMessage` takes a message, the time of the scenario's
// previous step, and the commands that are still to come.
describe('a message is old', () => {
  test('if it has been waiting since before the previous step', () => {
    expect(isOldMessage(heldMessage(1, 1, 2), 20, [])).toBe(true);
    expect(isOldMessage(heldMessage(1, 1, 2, 30), 20, [])).toBe(false);
  });

  test('unless it has an arrival time, involves a client, or is used by a later command', () => {
    expect(isOldMessage({ ...heldMessage(1, 1, 2), deliverAt: 99 }, 20, [])).toBe(false);
    expect(isOldMessage(heldMessage(1, 0, 2), 20, [])).toBe(false);
    expect(isOldMessage(heldMessage(1, 1, 2), 20, [{ args: { message: 1 } }])).toBe(false);
  });
});

test('both directions of a link share one pile, which avoids the link’s current message', () => {
  const clusterLayout = layOutClusterView({
    width: 946,
    height: 513,
    serverCount: 5,
    cuts: [],
    sides: [],
    draggedPositions: new Map(),
    labeledServers: [],
  });
  const oldMessages = [heldMessage(1, 1, 4), heldMessage(2, 4, 1), heldMessage(3, 1, 4), heldMessage(4, 2, 3)];
  const piles = placePiles(oldMessages, [heldMessage(5, 1, 4, 30)], clusterLayout);
  expect(piles.map(({ lowerServerId, higherServerId, count }) => [lowerServerId, higherServerId, count])).toEqual([
    [1, 4, 3],
    [2, 3, 1],
  ]);
  const [s1, s4] = [clusterLayout.positions[1]!, clusterLayout.positions[4]!];
  const middle = { x: (s1.x + s4.x) / 2, y: (s1.y + s4.y) / 2 };
  expect(distance(piles[0]!.at, middle)).toBeGreaterThan(26);
});
