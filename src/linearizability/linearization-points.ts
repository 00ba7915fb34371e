/**
 * Assigns a time to each operation in an order. Each time lies between the operation's call and return, and is spaced
 * away from those and from neighboring points where possible.
 */
import type { HistoryOperation } from './types.ts';

export function linearizationPointsOf(order: readonly Pick<HistoryOperation, 'call' | 'return'>[]): number[] {
  // An operation takes effect after the calls of all earlier operations and before the returns of all later ones.
  let call = -Infinity;
  const earliest = order.map((operation) => (call = Math.max(call, operation.call)));
  let end = order.reduce((last, operation) => Math.max(last, operation.return ?? last), call);
  const latest = order
    .toReversed()
    .map((operation) => (end = Math.min(end, operation.return ?? end)))
    .reverse();

  const times: number[] = [];
  for (let first = 0, next = 0; first < order.length; first = next) {
    // Operations with the same time window share it evenly, and leave the next operation at least half of its window.
    while (earliest[next] === earliest[first] && latest[next] === latest[first]) next++;
    const from = Math.max(earliest[first]!, times.at(-1) ?? -Infinity);
    const to = Math.min(latest[first]!, next < order.length ? (earliest[next]! + latest[next]!) / 2 : Infinity);
    const count = next - first;
    for (let i = 1; i <= count; i++) times.push(Math.min(to, from + ((to - from) * i) / (count + 1)));
  }
  return times;
}
