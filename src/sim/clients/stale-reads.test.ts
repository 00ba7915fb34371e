import { expect, test } from 'vitest';
import type { SimOperation } from '../state/operation.ts';
import type { World } from '../state/world.ts';
import { defaultRun } from '../default-run.ts';
import { createWorld } from '../world-factory.ts';
import { findStaleReadEvidence, isStale, toServedRead } from './stale-reads.ts';

/** A finished operation on x that showed `result` at log index `index`. */
function finishedOperation(
  op: string,
  result: string,
  index: number,
  overrides: Partial<SimOperation> = {},
): SimOperation {
  // The read mode 'any' lets any server answer from its own state machine.
  const mode = op === 'get' ? 'any' : null;
  const times = { invokeEventId: 1, returnEventId: 2 };
  return {
    command: { op, key: 'x' },
    readMode: mode,
    outcome: 'done',
    result,
    remark: '',
    index,
    ...times,
    ...overrides,
  } as SimOperation;
}

function worldWith(items: SimOperation[]): World {
  const world = createWorld(defaultRun(1));
  return { ...world, clients: { ...world.clients, finishedOperations: { items, length: items.length } } };
}

const READ = finishedOperation('get', 'old', 5, { invokeEventId: 10, returnEventId: 11 });

test.each<[string, SimOperation[], boolean]>([
  ['a later write', [finishedOperation('set', 'new', 6)], true],
  ['a later read', [finishedOperation('get', 'new', 6)], true],
  ['a later delete, which returns the old value', [finishedOperation('delete', 'old', 6)], true],
  ['an earlier write', [finishedOperation('set', 'new', 4)], false],
  ['a concurrent write', [finishedOperation('set', 'new', 6, { returnEventId: 12 })], false],
  ['a write to another key', [finishedOperation('set', 'new', 6, { command: { op: 'set', key: 'y' } })], false],
  ['a write with an unknown outcome', [finishedOperation('set', 'new', 6, { outcome: 'unknown' })], false],
  ['a failed increment', [finishedOperation('increment', 'not a number', 6)], false],
  ['a write that restored the value', [finishedOperation('set', 'old', 7), finishedOperation('set', 'new', 6)], false],
])('decides whether a read is stale when it missed %s', (_, otherOperations, expectedStale) => {
  expect(isStale(worldWith(otherOperations), READ)).toBe(expectedStale);
});

test('counts a cached response only if its first execution is known to be later than the read', () => {
  // 'repeated' marks the cached response to a retry, so index 8 is not where the write was executed.
  const world = worldWith([finishedOperation('set', 'new', 8, { remark: 'repeated' })]);
  const evidenceIfExecutedAt = (index: number) =>
    findStaleReadEvidence(world, toServedRead(READ), { executedAt: () => index });
  expect(isStale(world, READ)).toBe(false);
  expect(evidenceIfExecutedAt(4)).toBeNull();
  expect(evidenceIfExecutedAt(6)?.latest).toMatchObject({ value: 'new', index: 6 });
});

test('examines only as many operations as the lookback allows', () => {
  const world = worldWith([finishedOperation('set', 'new', 6), finishedOperation('get', 'old', 5)]);
  expect(findStaleReadEvidence(world, toServedRead(READ), { lookback: 1 })).toBeNull();
  expect(findStaleReadEvidence(world, toServedRead(READ), { lookback: 2 })).not.toBeNull();
});
