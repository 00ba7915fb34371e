/** What a server made of a part of a snapshot, and its leader of the answer (Figure 13). */
import { snapshotInFlightTo } from '../../../raft/replication/snapshot-chunks.ts';
import type { InstallSnapshotRequest, InstallSnapshotResponse } from '../../../raft/core/messages.ts';
import type { Happening } from '../happening.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import { type MessageDelivery, countsCopy, followsLeader, ignored, letsLead, rejectionBy } from '../core/delivery.ts';
import { recipientsOf, leaderRoleIn } from '../core/scene.ts';

export function snapshotHappenings(
  here: MessageDelivery,
  body: InstallSnapshotRequest | InstallSnapshotResponse,
): Happening[] {
  return body.type === 'InstallSnapshotRequest' ? ofRequest(here, body) : ofResponse(here, body);
}

function ofRequest(here: MessageDelivery, request: InstallSnapshotRequest): Happening[] {
  const { leaderId: leader, lastIncludedIndex: last, term, offset, data } = request;
  const { before, fired } = here;
  const refusal = rejectionBy(here, 'SN-4');
  if (refusal !== null) return [{ what: 'refusesEntries', leader, rule: refusal.rule, facts: refusal.facts }];
  if (rejectionBy(here, 'RO-2') !== null) return ignored(here);
  const followed = followsLeader(here, leader, term);
  const needless = fired.find(({ rule }) => rule === 'SN-6' || rule === 'SN-7');
  if (needless !== undefined) return [...followed, { what: 'needsNoSnapshot', leader, last, rule: needless.rule }];
  if (fired.some(({ rule }) => rule === 'SN-8')) {
    const removed = before.persistent.log.length;
    return [...followed, { what: 'installs', leader, last, removed }];
  }
  if (rejectionBy(here, 'SN-5') !== null) return [...followed, ...ignored(here)];
  // All parts are equally long but the last, which ends in an installation.
  return [...followed, { what: 'takesPart', leader, last, part: offset / data.length + 1 }];
}

function ofResponse(
  here: MessageDelivery,
  { lastIncludedIndex: last, installed }: InstallSnapshotResponse,
): Happening[] {
  const { role } = here.after.volatile;
  if (role.name !== 'leader' || rejectionBy(here, 'SN-5', 'MC-8') !== null) return ignored(here);
  // Else it sends the next part, which is told as such.
  if (!installed) return [];
  return [...letsLead(here), countsCopy(here, last)];
}

/** SN-3: the parts that a leader sends in an event, whatever has made it send something. */
export function partsSent(event: SimEvent): Happening[] {
  const { before, after, fired } = event;
  const leader = after && leaderRoleIn(after);
  if (before === null || leader === null || fired.every(({ rule }) => rule !== 'SN-3')) return [];
  return recipientsOf(event, leader).flatMap((to): Happening[] => {
    const sending = snapshotInFlightTo(leader.extras, to);
    if (sending === undefined) return [];
    const { snapshot, offset, size } = sending;
    const of = Math.max(1, Math.ceil(snapshot.data.length / size));
    const again = leaderRoleIn(before)?.extras.sending.includes(sending) === true;
    const next = leader.nextIndex[to]!;
    return [{ what: 'sendsPart', to, next, last: snapshot.index, part: offset / size + 1, of, again }];
  });
}
