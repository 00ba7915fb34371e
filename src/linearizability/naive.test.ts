/** @module-tag slow */
import { expect, test } from 'vitest';
import { cases } from '../dev/testing/cases.ts';
import { checkHistory } from './check.ts';
import { requestOf } from './model.ts';
import { findVerdictError } from './testing/naive.ts';
import type { RegisterAction, HistoryOperation, RegisterValue } from './types.ts';
import { type RandomInt, OPERATION_MIXES, generateHistory, seededRandomInt, withResult } from './workloads.ts';
import { serializeHistory } from './serialization.ts';

/** Holds verdict, order, points and conflict to the definition. True if the history is linearizable. */
function verified(history: readonly HistoryOperation[], initial: RegisterValue): boolean {
  const verdict = checkHistory(history, { initial });
  const fault = findVerdictError(history, initial, verdict);
  if (fault !== null) expect.fail(`${fault}, from ${initial}:\n${serializeHistory(history)}${JSON.stringify(verdict)}`);
  return verdict.kind === 'linearizable';
}

/** Calls come at 0, 1, 2 and so on. Each operation returns in any gap after its call, or never: all ways to overlap. */
function* allHistories(
  actions: readonly RegisterAction[],
  size: number,
  begun: HistoryOperation[] = [],
): Generator<HistoryOperation[]> {
  const call = begun.length;
  if (call === size) return yield begun;
  for (const action of actions) {
    const operation = { ...action, client: call, key: 'x', call };
    if (!('result' in action)) yield* allHistories(actions, size, [...begun, operation]);
    for (let end = call + 0.5; end < size; end++)
      yield* allHistories(actions, size, [...begun, { ...operation, return: end }]);
  }
}

const REGISTER: readonly RegisterAction[] = [
  { op: 'put', value: '1' },
  { op: 'put', value: '2' },
  { op: 'get', result: '1' },
  { op: 'get', result: '2' },
];
const STORE: readonly RegisterAction[] = [
  ...REGISTER,
  { op: 'get', result: null },
  { op: 'get', result: '11' },
  { op: 'append', value: '1' },
  { op: 'cas', from: '1', to: '2' },
  { op: 'cas', from: null, to: '1', result: true },
  { op: 'cas', from: '1', to: '2', result: false },
  { op: 'delete' },
  { op: 'delete', result: '1' },
  { op: 'increment' },
  { op: 'increment', result: '2' },
];
const MORE = cases(1) > 1 ? 1 : 0;
const TIMEOUT = cases(60_000);

test.each([
  [3 + MORE, 'of every kind', STORE],
  [4 + MORE, 'on a register', REGISTER],
])(
  'all histories of up to %i operations %s',
  (most, _, actions) => {
    for (let size = 1; size <= most; size++) {
      const verdicts = new Set<boolean>();
      for (const history of allHistories(actions, size)) verdicts.add(verified(history, null));
      expect(verdicts.size).toBe(2);
    }
  },
  TIMEOUT,
);

const VALUES = [null, '', '0', '1', '2', '01', '-', '-1', 'a', '1a', String(Number.MAX_SAFE_INTEGER - 1)];
const anyValue = (die: RandomInt): RegisterValue => VALUES[die(VALUES.length)]!;

function awkward(die: RandomInt): RegisterAction {
  const [from, to] = [anyValue(die), anyValue(die)];
  const actions: RegisterAction[] = [
    { op: 'get' },
    { op: 'put', value: to },
    { op: 'append', value: to ?? '1' },
    { op: 'cas', from, to },
    { op: 'delete' },
    { op: 'increment' },
    { op: 'increment' },
  ];
  return actions[die(actions.length)]!;
}

/** Coarse times, so that many are equal; now and then a time is moved, or a result is wrong or missing. */
function disturbed(operation: HistoryOperation, die: RandomInt): HistoryOperation {
  const shift = die(6) === 0 ? die(13) - 6 : 0;
  const coarse = (time: number): number => Math.floor(time / 40) + shift;
  const times = { call: coarse(operation.call), ...(operation.return && { return: coarse(operation.return) }) };
  if (die(10) === 0) return { ...requestOf(operation), client: 0, key: operation.key, ...times };
  return { ...(die(12) === 0 ? withResult(operation, anyValue(die)) : operation), ...times };
}

test.each(Object.entries({ ...OPERATION_MIXES, awkward }))(
  'random histories of 5 to 11 operations: %s',
  (_, mix) => {
    const count = cases(500);
    let good = 0;
    for (let seed = 0; seed < count; seed++) {
      const die = seededRandomInt(seed);
      const initial = die(2) === 0 ? null : anyValue(die);
      const history = generateHistory(
        { mix, operations: 5 + die(7), clients: 1 + die(4), keys: 1, lost: die(30), initial },
        die,
      );
      if (
        verified(
          history.map((operation) => disturbed(operation, die)),
          initial,
        )
      )
        good++;
    }
    expect(Math.min(good, count - good)).toBeGreaterThan(count / 10);
  },
  TIMEOUT,
);
