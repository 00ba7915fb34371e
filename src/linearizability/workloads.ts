/** Histories like those that tests of real systems record, for the checker's tests and its benchmark. */
import { incremented, NOT_A_NUMBER, valueAfter } from './model.ts';
import type { RegisterAction, HistoryOperation, RegisterValue } from './types.ts';

/** A whole number from 0 to below `sides`. */
export type RandomInt = (sides: number) => number;

export function seededRandomInt(seed: number): RandomInt {
  let state = Math.imul(seed, 0x9e3779b1);
  return (sides) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * sides);
  };
}

/** What a client asks in the `n`th operation. */
type Mix = (die: RandomInt, n: number) => RegisterAction;
const GET: RegisterAction = { op: 'get' };

export const OPERATION_MIXES = {
  /** Five values, as in Jepsen's test of etcd. */
  register: (die) => {
    if (die(3) === 0) return GET;
    return die(2) === 0 ? { op: 'put', value: `${die(5)}` } : { op: 'cas', from: `${die(5)}`, to: `${die(5)}` };
  },
  /** As in the key-value lab of MIT 6.824. */
  appends: (die, n) => (die(2) === 0 ? GET : { op: die(10) === 0 ? 'put' : 'append', value: `x ${n} y` }),
  puts: (die, n) => (die(2) === 0 ? GET : { op: 'put', value: `${n}` }),
  counter: (die) => (die(2) === 0 ? GET : { op: 'increment' }),
  /** All that the page's store can do. */
  store: (die, n) => {
    if (die(5) < 2) return GET;
    return die(2) === 0 ? { op: 'put', value: `${n}` } : { op: die(8) === 0 ? 'delete' : 'increment' };
  },
} satisfies Record<string, Mix>;

export interface HistoryWorkload {
  readonly mix: Mix;
  readonly operations: number;
  readonly clients: number;
  readonly keys: number;
  /** The percentage that gets no answer. Half of these take effect, some after their clients have given up. */
  readonly lost: number;
  readonly initial?: RegisterValue;
}

/** What the clients of a correct store see. */
export function generateHistory(
  { mix, operations, clients, keys, lost, initial = null }: HistoryWorkload,
  die: RandomInt,
): HistoryOperation[] {
  const freeAt = Array.from({ length: clients }, () => 0);
  const delay = (): number => 1 + die(die(20) === 0 ? 1000 : 100);
  const plans = Array.from({ length: operations }, (_, n) => {
    const client = freeAt.indexOf(Math.min(...freeAt));
    const call = freeAt[client]! + 1 + die(10);
    const isLost = die(100) < lost;
    const at = call + delay();
    const end = (freeAt[client] = at + delay());
    const operation: HistoryOperation = { client, ...mix(die, n), key: `k${die(keys)}`, call };
    return { operation, at: isLost ? at + delay() : at, end, isLost };
  });
  const store = new Map<string, RegisterValue>();
  for (const plan of plans.toSorted((a, b) => a.at - b.at)) {
    const { operation, isLost, end } = plan;
    const value = store.has(operation.key) ? store.get(operation.key)! : initial;
    if (!isLost || die(2) === 0) store.set(operation.key, valueAfter(operation, value));
    if (!isLost) plan.operation = { ...withResult(operation, value), return: end };
  }
  return plans.map(({ operation }) => operation);
}

/** The operation, answered as if it had found `value`. */
export function withResult(operation: HistoryOperation, value: RegisterValue): HistoryOperation {
  if (operation.op === 'get') return { ...operation, result: value };
  if (operation.op === 'delete') return { ...operation, result: value ?? '' };
  if (operation.op === 'cas') return { ...operation, result: value === operation.from };
  return operation.op === 'increment' ? { ...operation, result: incremented(value) ?? NOT_A_NUMBER } : operation;
}

/** The first get from `index` on repeats what a get saw at least `age` operations before. An order may still exist. */
export function withStaleRead(history: readonly HistoryOperation[], index: number, age: number): HistoryOperation[] {
  const seen = (operation: HistoryOperation): RegisterValue | undefined =>
    operation.op === 'get' ? operation.result : undefined;
  const at = history.findIndex((operation, i) => i >= index && seen(operation) !== undefined);
  const read = history[at]!;
  const values = history.filter(({ key }, i) => i <= at - age && key === read.key).map(seen);
  return history.with(at, withResult(read, values.findLast((old) => old !== undefined && old !== seen(read)) ?? null));
}
