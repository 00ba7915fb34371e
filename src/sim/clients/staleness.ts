/** One wrong answer ends the check of a history. Later stale reads are known by the index that each answer rests on. */
import { firstNot } from '../history/sorted.ts';
import type { World } from '../world.ts';
import type { Operation } from './operation.ts';

/** So many operations before a read are looked at: a frame must not cost more as the run grows. */
const SEARCHED = 200;

/** Whether a read was served from a store that lacked the last write done before it, and got another value for that. */
export function isStale({ clients: { closed } }: World, read: Operation): boolean {
  if (read.way === null || read.outcome !== 'done') return false;
  const before = firstNot(0, closed.length, (place) => closed.items[place]!.returnedBy < read.invokedBy);
  for (let place = before - 1; place >= Math.max(0, before - SEARCHED); place--) {
    const other = closed.items[place]!;
    if (other.way !== null || other.outcome !== 'done' || other.command['key'] !== read.command['key']) continue;
    return other.index > read.index && valueLeftBy(other) !== (read.remark === 'noValue' ? null : read.result);
  }
  return false;
}

function valueLeftBy({ command, result }: Operation): string | null {
  if (command['op'] === 'delete') return null;
  return command['op'] === 'set' ? String(command['value']) : result;
}
