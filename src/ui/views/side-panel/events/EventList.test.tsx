import { expect, test } from 'vitest';
import type { Happening } from '../../../../history/describe/happening.ts';
import type { EventRow } from '../../../../history/describe/types.ts';
import { groupRepeatedEvents } from './EventList.tsx';

const row = (id: number, server: number, happening: Happening): EventRow => ({
  ...{ id, server, at: id, kind: 'timeout', cause: 0, previous: 0, message: 0, marks: 0, fired: [] },
  happenings: [happening],
});
const heartbeat = (id: number, server = 7) => row(id, server, { what: 'sendsHeartbeats', term: 1, entries: 0 });
const vote = (id: number) => row(id, 7, { what: 'votes', candidate: 2, term: 1, again: false });

test('merges adjacent events with the same text into one line, represented by the newest', () => {
  const lines = groupRepeatedEvents([heartbeat(9), heartbeat(8), vote(7), heartbeat(6)]);
  expect(lines.map(({ row, events }) => [row.id, events])).toEqual([
    [9, [9, 8]],
    [7, [7]],
    [6, [6]],
  ]);
});

test('does not merge events from different servers', () =>
  expect(groupRepeatedEvents([heartbeat(9, 1), heartbeat(8, 2)])).toHaveLength(2));
