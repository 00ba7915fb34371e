/** The linearizability checker in a module worker. Each history is checked once, as in the page: no warming up. */
import { checkHistory, type Operation } from '../../linearizability/index.ts';
import { MIXES, record, seededDie, withOldRead } from '../../linearizability/workloads.ts';
import type { Row } from './row.d.ts';

type Plan = readonly [mix: keyof typeof MIXES, operations: number, clients: number, keys: number, boundMs?: number];

const PLANS: readonly Plan[] = [
  ...(['register', 'appends', 'puts', 'counter', 'store'] as const).flatMap((mix): Plan[] => [
    [mix, 1000, 10, 1, 1000],
    [mix, 5000, 10, 1, 10_000],
  ]),
  ['appends', 5000, 50, 1],
  ['puts', 100_000, 20, 3],
];

function rowsOf([mix, operations, clients, keys, boundMs]: Plan): Row[] {
  const good = record({ mix: MIXES[mix], operations, clients, keys, lost: 2 }, seededDie(1));
  // Among five values an old one is seldom wrong, so the register forgets its value instead.
  const bad = withOldRead(good, operations / 2, mix === 'register' ? operations : 10 * clients);
  const row = (history: readonly Operation[], expected: string): Row => {
    const start = performance.now();
    const { kind } = checkHistory(history);
    const ms = performance.now() - start;
    return {
      figure: `${mix}, ${operations} operations of ${clients} clients, ${history === good ? 'correct' : 'one old read'}`,
      value: `${ms.toFixed(0)} ms, ${kind}`,
      reference: expected,
      ...(boundMs !== undefined && { bound: `<= ${boundMs} ms` }),
      met: kind === expected && ms <= (boundMs ?? Infinity),
    };
  };
  return [row(good, 'linearizable'), row(bad, 'notLinearizable')];
}

self.onmessage = () => self.postMessage(PLANS.flatMap(rowsOf));
