/** Turns an order into times: each within its operation, clear of the ends and of its neighbours where there is room. */
import type { HistoryOperation } from './types.ts';

export function linearizationPointsOf(order: readonly Pick<HistoryOperation, 'call' | 'return'>[]): number[] {
  // An operation comes after the calls of all before it, and before the returns of all after it.
  let call = -Infinity;
  const earliest = order.map((operation) => (call = Math.max(call, operation.call)));
  let end = order.reduce((last, operation) => Math.max(last, operation.return ?? last), call);
  const latest = order
    .toReversed()
    .map((operation) => (end = Math.min(end, operation.return ?? end)))
    .reverse();

  const times: number[] = [];
  for (let first = 0, next = 0; first < order.length; first = next) {
    // Those with the same room share it evenly, and leave the next one at least half of its own.
    while (earliest[next] === earliest[first] && latest[next] === latest[first]) next++;
    const from = Math.max(earliest[first]!, times.at(-1) ?? -Infinity);
    const to = Math.min(latest[first]!, next < order.length ? (earliest[next]! + latest[next]!) / 2 : Infinity);
    const count = next - first;
    for (let i = 1; i <= count; i++) times.push(Math.min(to, from + ((to - from) * i) / (count + 1)));
  }
  return times;
}
