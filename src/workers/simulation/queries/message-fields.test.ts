import { expect, test } from 'vitest';
import {
  advanceTo,
  createWorld,
  defaultRun,
  executeCommand,
  messagesInFlight,
  type World,
} from '../../../sim/index.ts';
import { messageFields } from './message-fields.ts';

const way = { id: 1, from: 1, to: 2, sentAt: 0, deliverAt: 9, sentBy: 0, fate: 'arrive', duplicateOf: 0 } as const;

/** The first message in flight of each type, told field by field, over two seconds of writes. */
function seen(): Map<string, Record<string, unknown>> {
  const world = createWorld(defaultRun(1, 5));
  const told = new Map<string, Record<string, unknown>>();
  const look = (at: World) => {
    for (const envelope of messagesInFlight(at)) {
      const { body } = envelope;
      const type = body.type === 'AppendEntriesRequest' && body.entries.length > 0 ? 'Append' : body.type;
      if (!told.has(type)) told.set(type, Object.fromEntries(messageFields(envelope)));
    }
  };
  for (let at = 0; at < 2_000_000; at += 2_000) {
    advanceTo(world, at);
    if (at % 500_000 === 0) executeCommand(world, 'write', { op: 'set', key: 'x', value: '4', target: 0 });
    look(world);
  }
  return told;
}

test('every kind of message is told under the names of Figure 2', () => {
  const told = seen();
  const names = (type: string) => Object.keys(told.get(type) ?? {});
  expect(names('RequestVoteRequest')).toEqual(['term', 'candidateId', 'lastLogIndex', 'lastLogTerm']);
  expect(names('RequestVoteResponse')).toEqual(['term', 'voteGranted']);
  const append = ['term', 'leaderId', 'prevLogIndex', 'prevLogTerm', 'entries[]', 'leaderCommit'];
  expect(names('AppendEntriesRequest')).toEqual(append);
  expect(names('Append')).toEqual(append);
  expect(names('AppendEntriesResponse')).toEqual(['term', 'success', 'matchIndex']);
  expect(names('ClientRequest')).toEqual(['command']);
  expect(told.get('ClientRequest')).toEqual({ command: 'x=4' });
});

test('a refusal for an old term names no place in the log', () => {
  const refusal = { type: 'AppendEntriesResponse', term: 4, success: false, matchIndex: 0, prevLogIndex: 3 } as const;
  const body = { ...refusal, conflictTerm: 0, conflictIndex: 0, oldTerm: false };
  const told = (oldTerm: boolean) => Object.fromEntries(messageFields({ ...way, body: { ...body, oldTerm } }));
  expect(told(true)).toEqual({ term: 4, success: false });
  expect(told(false)).toEqual({ term: 4, success: false, prevLogIndex: 3 });
});

test('entries are told as index, term and command, many of them by their number', () => {
  const entries = Array.from({ length: 15 }, (_, i) => ({
    index: i + 1,
    term: 2,
    prevTerm: i === 0 ? 0 : 2,
    payload:
      i === 0 ? ({ kind: 'noop' } as const) : ({ kind: 'command', command: { op: 'increment', key: 'n' } } as const),
  }));
  const body = {
    type: 'AppendEntriesRequest',
    term: 2,
    leaderId: 1,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries,
    leaderCommit: 0,
  } as const;
  const told = Object.fromEntries(messageFields({ ...way, body }))['entries[]'] as string[];
  expect(told.slice(0, 2)).toEqual(['1:2 no-op', '2:2 n+1']);
  expect(told.at(-1)).toBe('and 3 more');
});

test('a part of a snapshot is told under the names of Figure 13, however long it is', () => {
  const part = {
    lastIncludedIndex: 8,
    lastIncludedTerm: 2,
    lastConfig: { voters: [1, 2, 3], outgoing: [], learners: [] },
    offset: 400,
    done: false,
  } as const;
  const data = '["x","1"],'.repeat(40);
  const body = { type: 'InstallSnapshotRequest', term: 3, leaderId: 1, ...part, data } as const;
  const told = Object.fromEntries(messageFields({ ...way, body }));
  expect(told).toMatchObject({ ...part, lastConfig: 'S1–3', term: 3, leaderId: 1 });
  expect(told['data']).toMatch(/^\["x","1"\],.*… \(400 characters\)$/);
});
