/**
 * Assigns a time to each operation in an order. Each time lies between the operation's call and return, and is spaced
 * away from those and from neighboring points where possible.
 */
import type { HistoryOperation } from './types.ts';

export function linearizationPointsOf(order: readonly Pick<HistoryOperation, 'call' | 'return'>[]): number[] {
  // An operation takes effect after the calls of all earlier operations and before the returns of all later ones.
  let latestCall = -Infinity;
  const earliestTimes = order.map((operation) => (latestCall = Math.max(latestCall, operation.call)));
  let earliestReturn = order.reduce((last, operation) => Math.max(last, operation.return ?? last), latestCall);
  const latestTimes = order
    .toReversed()
    .map((operation) => (earliestReturn = Math.min(earliestReturn, operation.return ?? earliestReturn)))
    .reverse();

  const times: number[] = [];
  for (let groupStart = 0, groupEnd = 0; groupStart < order.length; groupStart = groupEnd) {
    // Operations with the same time window share it evenly, and leave the next operation at least half of its window.
    while (earliestTimes[groupEnd] === earliestTimes[groupStart] && latestTimes[groupEnd] === latestTimes[groupStart])
      groupEnd++;
    const from = Math.max(earliestTimes[groupStart]!, times.at(-1) ?? -Infinity);
    const to = Math.min(
      latestTimes[groupStart]!,
      groupEnd < order.length ? (earliestTimes[groupEnd]! + latestTimes[groupEnd]!) / 2 : Infinity,
    );
    const count = groupEnd - groupStart;
    for (let i = 1; i <= count; i++) times.push(Math.min(to, from + ((to - from) * i) / (count + 1)));
  }
  return times;
}
