/** Log compaction and InstallSnapshot (§7, Figure 13), at the leader and at the follower. */
import type { InstallSnapshotRequest, InstallSnapshotResponse } from '../../../raft/core/messages.ts';
import type { Facts } from '../../../raft/core/reports.ts';
import { rules } from '../../../raft/core/rules.ts';
import type { Server } from '../../../raft/core/types.ts';
import { snapshotInFlightTo } from '../../../raft/replication/snapshot-chunks.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import { timeoutNowSent } from '../availability/transfer.ts';
import { followsLeader, ignoredMessageHappenings, type MessageDelivery, rejectionBy } from '../core/delivery.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import { type EventScene, leaderRoleIn, onAppendEntries, onMessage, recipientsOf, reportOf } from '../core/scene.ts';
import type { Happening } from '../happening.ts';
import { countsCopy } from '../replication/commitment.ts';
import { isFromNonMember } from '../replication/leader.ts';

/** SN-1: on its way, or asked for by the reader. */
export function compactionHappenings({ fired }: SimEvent, after: Server): Happening[] {
  const compacted = fired.some(({ rule, verdict }) => rule === 'SN-1' && verdict === 'acted');
  return compacted ? [{ what: 'compacts', last: after.persistent.log.base.index }] : [];
}

export function snapshotRequestHappenings(here: MessageDelivery, request: InstallSnapshotRequest): Happening[] {
  const { leaderId: leader, lastIncludedIndex: last, term, offset, data } = request;
  const { before, fired } = here;
  const refusal = rejectionBy(here, 'SN-4');
  if (refusal !== null) return [{ what: 'refusesEntries', leader, rule: refusal.rule, facts: refusal.facts }];
  if (rejectionBy(here, 'RO-2') !== null) return ignoredMessageHappenings(here);
  const followed = followsLeader(here, leader, term);
  const needless = fired.find(({ rule }) => rule === 'SN-6' || rule === 'SN-7');
  if (needless !== undefined) return [...followed, { what: 'needsNoSnapshot', leader, last, rule: needless.rule }];
  if (fired.some(({ rule }) => rule === 'SN-8')) {
    const removed = before.persistent.log.length;
    return [...followed, { what: 'installs', leader, last, removed }];
  }
  if (rejectionBy(here, 'SN-5') !== null) return [...followed, ...ignoredMessageHappenings(here)];
  // All parts are equally long but the last, which ends in an installation.
  return [...followed, { what: 'takesPart', leader, last, part: offset / data.length + 1 }];
}

export function snapshotResponseHappenings(
  here: MessageDelivery,
  { lastIncludedIndex: last, installed }: InstallSnapshotResponse,
): Happening[] {
  const { role } = here.after.volatile;
  if (role.name !== 'leader' || rejectionBy(here, 'SN-5') !== null || isFromNonMember(here))
    return ignoredMessageHappenings(here);
  // Else it sends the next part, which is told as such.
  if (!installed) return [];
  return [...timeoutNowSent(here), countsCopy(here, last)];
}

/** SN-3: the parts that a leader sends in an event, whatever has made it send something. */
export function chunkHappenings(event: SimEvent): Happening[] {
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

export const SNAPSHOT_READERS: RuleReaders = {
  'SN-3': { acted: sent },
  'SN-4': {
    acted: onMessage('InstallSnapshotRequest', ({ leaderId, term }) => ({ leaderId, term })),
    refused: onMessage('InstallSnapshotRequest', ({ leaderId }) => ({ leaderId })),
    rejectedFor: () => 'term',
  },
  'SN-5': {
    acted: onMessage('InstallSnapshotRequest', ({ lastIncludedIndex }) => ({ lastIncludedIndex })),
    // A leader that hears of a part which it does not wait for any more.
    refused: onMessage('InstallSnapshotResponse', (_, { envelope }) => ({ follower: envelope!.from })),
  },
  'SN-6': {
    broken: onMessage('InstallSnapshotRequest', ({ lastIncludedIndex }, scene) => {
      const { commitIndex } = scene.before.volatile;
      const taken = reportOf(scene, 'SN-4')?.verdict === 'acted' && reportOf(scene, 'SN-6') === undefined;
      // Where the log holds it, it stays as it is all the same (SN-7).
      const needless =
        taken && reportOf(scene, 'SN-7') === undefined && !rules.installs(lastIncludedIndex, commitIndex);
      return needless ? { lastIncludedIndex, commitIndex } : undefined;
    }),
  },
  'SN-7': {
    broken: onMessage('InstallSnapshotRequest', ({ lastIncludedIndex, lastIncludedTerm }, scene) => {
      const { persistent, volatile } = scene.before;
      const gathered = reportOf(scene, 'SN-5') !== undefined && rules.installs(lastIncludedIndex, volatile.commitIndex);
      return gathered && rules.keepsLog(persistent.log, lastIncludedIndex, lastIncludedTerm)
        ? { lastIncludedIndex }
        : undefined;
    }),
  },
  'SN-9': {
    broken: onAppendEntries((request, scene) => {
      const { log } = scene.before.persistent;
      const { prevLogIndex } = request;
      const refused = reportOf(scene, 'AE-2')?.verdict === 'refused' && rules.consistent(log, request);
      return refused ? { prevLogIndex, lastIncludedIndex: log.base.index } : undefined;
    }),
    reportedAs: 'AE-2',
  },
};

/** One report stands for all who are sent a part in one event: whoever is furthest behind is told. */
function sent(scene: EventScene): Facts | undefined {
  const parts = scene.happenings.filter((happening) => happening.what === 'sendsPart');
  const [last] = parts.sort((a, b) => a.next - b.next);
  return last && { follower: last.to, nextIndex: last.next, lastIncludedIndex: last.last };
}
