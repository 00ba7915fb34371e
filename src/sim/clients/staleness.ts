/** One wrong answer ends the check of a history. Later stale reads are known by the index that each answer rests on. */
import { partitionPoint } from '../util/binary-search.ts';
import type { World } from '../state/world.ts';
import type { SimOperation } from '../state/operation.ts';

/** So many operations before a read are looked at: a frame must not cost more as the run grows. */
const SEARCHED = 200;

/** Whether a client knew of a later state, with another value, before this read began. In doubt it is not called stale. */
export function isStale({ clients: { closed } }: World, read: SimOperation): boolean {
  if (read.way === null || read.outcome !== 'done') return false;
  const before = partitionPoint(0, closed.length, (place) => closed.items[place]!.returnedBy < read.invokedBy);
  let newest = read;
  for (let place = Math.max(0, before - SEARCHED); place < before; place++) {
    const other = closed.items[place]!;
    if (other.index > newest.index && other.command['key'] === read.command['key'] && showsValue(other)) newest = other;
  }
  // CL-3: a stored answer tells of an earlier state than its index says.
  return newest.remark !== 'repeated' && valueShown(newest) !== valueShown(read);
}

export const showsValue = ({ outcome, command, result }: SimOperation): boolean =>
  outcome === 'done' && (command['op'] !== 'increment' || result !== 'not a number');

export const valueShown = ({ command, result, remark }: SimOperation): string | null =>
  command['op'] === 'delete' || remark === 'noValue' ? null : result;
