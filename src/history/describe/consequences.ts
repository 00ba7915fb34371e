/** What followed from the input in the same event, read from the states before and after it. */
import type { SimEvent } from '../../sim/state/types.ts';
import { delayedChangeHappenings, transferStartHappenings } from './availability/transfer.ts';
import { termAndRoleHappenings } from './elections/elections.ts';
import type { Happening } from './happening.ts';
import { membershipHappenings } from './membership/changes.ts';
import { applyHappenings, commitHappenings } from './replication/commitment.ts';
import { compactionHappenings } from './snapshots/snapshots.ts';

export function consequenceHappenings(event: SimEvent): Happening[] {
  const { before, uncompacted, after, refusal, command } = event;
  // A restart is told as such: that it has forgotten what it knew is no step of the protocol.
  if (before === null || after === null || refusal !== null || command?.name === 'restart') return [];
  // What it did with entries that a snapshot then took away.
  const handled = uncompacted ?? after;
  return [
    ...membershipHappenings(event, before, handled),
    ...delayedChangeHappenings(event, handled),
    ...termAndRoleHappenings(event, before, handled),
    ...transferStartHappenings(event),
    ...commitHappenings(event, before, handled),
    ...compactionHappenings(event, after),
    ...applyHappenings(event, before, handled),
  ];
}
