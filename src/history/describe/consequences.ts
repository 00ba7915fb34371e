/** Describes the state changes that an event's input caused, by comparing the server before and after the event. */
import type { SimEvent } from '../../sim/state/types.ts';
import { delayedChangeHappenings, transferStartHappenings } from './availability/transfer.ts';
import { termAndRoleHappenings } from './elections/elections.ts';
import type { Happening } from './happening.ts';
import { membershipHappenings } from './membership/changes.ts';
import { applyHappenings, commitHappenings } from './replication/commitment.ts';
import { compactionHappenings } from './snapshots/snapshots.ts';

export function consequenceHappenings(event: SimEvent): Happening[] {
  const { before, uncompacted, after, refusal: rejection, command } = event;
  // A restart has its own description. The loss of volatile state is not a protocol step.
  if (before === null || after === null || rejection !== null || command?.name === 'restart') return [];
  // Use the state before compaction, which still has the entries that this event handled.
  const beforeCompaction = uncompacted ?? after;
  return [
    ...membershipHappenings(event, before, beforeCompaction),
    ...delayedChangeHappenings(event, beforeCompaction),
    ...termAndRoleHappenings(event, before, beforeCompaction),
    ...transferStartHappenings(event),
    ...commitHappenings(event, before, beforeCompaction),
    ...compactionHappenings(event, after),
    ...applyHappenings(event, before, beforeCompaction),
  ];
}
