/**
 * Describes the state changes that an event's input caused, by comparing the server before and after the event. Each
 * change, such as a new term or a commit, becomes one `EventOutcome`.
 */
import type { SimEvent } from '../../sim/state/types.ts';
import { delayedChangeOutcomes, transferStartOutcomes } from './availability/transfer.ts';
import { termAndRoleOutcomes } from './elections/elections.ts';
import type { EventOutcome } from './outcome.ts';
import { membershipOutcomes } from './membership/changes.ts';
import { applyOutcomes, commitOutcomes } from './replication/commitment.ts';
import { compactionOutcomes } from './snapshots/snapshots.ts';

export function consequenceOutcomes(event: SimEvent): EventOutcome[] {
  const { before, after, rejection, command } = event;
  // A restart has its own description. The loss of volatile state is not a protocol step.
  if (before === null || after === null || rejection !== null || command?.name === 'restart') return [];
  // Use the state before compaction, which still has the entries that this event handled.
  const beforeCompaction = event.beforeCompaction ?? after;
  return [
    ...membershipOutcomes(event, before, beforeCompaction),
    // Membership changes that must wait until a leadership transfer ends.
    ...delayedChangeOutcomes(event, beforeCompaction),
    ...termAndRoleOutcomes(event, before, beforeCompaction),
    ...transferStartOutcomes(event),
    ...commitOutcomes(event, before, beforeCompaction),
    ...compactionOutcomes(event, after),
    ...applyOutcomes(event, before, beforeCompaction),
  ];
}
