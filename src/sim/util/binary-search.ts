/** Binary search and sampling for sorted lists. */

/** Counts the leading items that satisfy `predicate`. All items that satisfy it must come before those that don't. */
export function countWhile<T>(items: readonly T[], predicate: (item: T) => boolean): number {
  return partitionPoint(0, items.length, (position) => predicate(items[position]!));
}

/**
 * Returns the positions of the items whose time is between `from` and `to`. `timeAt` gives the time at each of `length`
 * sorted positions. If there are more than `maxCount` such items, the range is divided into `maxCount` equal intervals
 * and the last item of each is returned. Each result costs one binary search.
 */
export function sampleEvenly(
  timeAt: (position: number) => number,
  length: number,
  from: number,
  to: number,
  maxCount: number,
): number[] {
  const firstPosition = partitionPoint(0, length, (position) => timeAt(position) < from);
  const endPosition = partitionPoint(firstPosition, length, (position) => timeAt(position) <= to);
  const positions: number[] = [];
  const intervalWidth = endPosition - firstPosition <= maxCount ? 0 : (to - from) / maxCount;
  for (let i = firstPosition; i < endPosition;) {
    const intervalEnd = from + (Math.floor((timeAt(i) - from) / intervalWidth) + 1) * intervalWidth;
    i = intervalWidth === 0 ? i + 1 : partitionPoint(i + 1, endPosition, (position) => timeAt(position) < intervalEnd);
    positions.push(i - 1);
  }
  return positions;
}

/**
 * Returns the first position from `from` on at which `predicate` is false, or `to` if there is none. All positions at
 * which it is true must come before those at which it is false.
 */
export function partitionPoint(from: number, to: number, predicate: (position: number) => boolean): number {
  let low = from;
  let high = to;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (predicate(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
