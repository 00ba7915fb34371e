import { expect, test } from 'vitest';
import { checkHistory } from '../../linearizability/index.ts';
import { clientHistory } from '../clients/client-history.ts';
import { type History, worldAt } from '../../history/index.ts';
import { type CommandArgs, createWorld, type SimEvent, takeEvent } from '../index.ts';
import { randomClientHistory } from '../../history/testing/client-runs.ts';
import {
  changeSetting,
  INCREMENT_AGAIN,
  scriptedHistory,
  readAtOldLeader,
  set,
} from '../../history/testing/scripted-runs.ts';
import type { ConditionName } from './index.ts';
import { predicateFor } from './predicates/index.ts';

function stops({ end }: History, name: ConditionName, args: CommandArgs = {}): SimEvent[] {
  const world = createWorld(end.run);
  const found: SimEvent[] = [];
  while (world.events < end.events) {
    const event = takeEvent(world)!;
    if (predicateFor(name)(world, event, args)) found.push(event);
  }
  return found;
}

test('a read is sent, has to wait, and only the writer hears an answer', () => {
  const line = scriptedHistory(readAtOldLeader('readIndex'));
  expect(stops(line, 'clientReads', { server: 1 })).toMatchObject([{ command: { name: 'read' } }]);
  expect(stops(line, 'clientReads', { server: 3 })).toEqual([]);
  expect(stops(line, 'readWaits', { for: 'round', server: 0 })).toMatchObject([{ server: 1 }]);
  expect(stops(line, 'readWaits', { for: 'commit', server: 0 })).toEqual([]);
  expect(stops(line, 'clientFinishes', { client: 2, outcome: 'done' })).toMatchObject([{ operation: { result: '2' } }]);
});

test('clientWrites holds once for each write, also for those from writeRate, and never for a read', () => {
  const line = scriptedHistory([set('1', 1), changeSetting('writeRate', 20), changeSetting('readRate', 20), 500]);
  const writes = clientHistory(line.end).operations.filter(({ way }) => way === null);
  expect(writes.length).toBeGreaterThan(5);
  expect(stops(line, 'clientWrites', { server: 0 }).map(({ id }) => id)).toEqual(
    writes.map(({ invokedBy }) => invokedBy),
  );
});

test('a retry stops a run once, and so does the repeat at a given server', () => {
  const line = scriptedHistory([['setOption', { option: 'sessions', state: 'on' }], ...INCREMENT_AGAIN]);
  expect(stops(line, 'clientRetries')).toMatchObject([{ kind: 'client', operation: { retries: 1 } }]);
  expect(stops(line, 'session', { step: 'repeat', server: 1 })).toHaveLength(1);
  expect(stops(line, 'notLinearizable')).toEqual([]);
});

test('a run stops at the very answer with which its whole history fails the checker', () => {
  let failures = 0;
  for (const seed of [1, 2, 3, 6, 12, 18]) {
    const life = randomClientHistory(seed);
    const verdictAfter = (events: number) =>
      checkHistory(clientHistory(worldAt(life, { events, now: 0 })).recorded).kind;
    const [stop, ...more] = stops(life, 'notLinearizable');
    expect(more).toEqual([]);
    expect(verdictAfter(stop?.id ?? life.end.events)).toBe('linearizable');
    if (stop === undefined) continue;
    failures++;
    expect(verdictAfter(stop.id + 1)).toBe('notLinearizable');
  }
  expect(failures).toBeGreaterThan(1);
});
