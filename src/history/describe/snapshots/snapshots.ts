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

/** Describes a log compaction, whether automatic or requested by the user (SN-1). */
export function compactionHappenings({ fired }: SimEvent, after: Server): Happening[] {
  const didCompact = fired.some(({ rule, verdict }) => rule === 'SN-1' && verdict === 'acted');
  return didCompact ? [{ what: 'compacts', last: after.persistent.log.base.index }] : [];
}

export function snapshotRequestHappenings(delivery: MessageDelivery, request: InstallSnapshotRequest): Happening[] {
  const { leaderId: leader, lastIncludedIndex: snapshotIndex, term, offset, data } = request;
  const { before, fired } = delivery;
  const rejection = rejectionBy(delivery, 'SN-4');
  if (rejection !== null) return [{ what: 'rejectsEntries', leader, rule: rejection.rule, facts: rejection.facts }];
  if (rejectionBy(delivery, 'RO-2') !== null) return ignoredMessageHappenings(delivery);
  const followHappenings = followsLeader(delivery, leader, term);
  const skipReport = fired.find(({ rule }) => rule === 'SN-6' || rule === 'SN-7');
  if (skipReport !== undefined)
    return [...followHappenings, { what: 'needsNoSnapshot', leader, last: snapshotIndex, rule: skipReport.rule }];
  if (fired.some(({ rule }) => rule === 'SN-8')) {
    const removedCount = before.persistent.log.length;
    return [...followHappenings, { what: 'installs', leader, last: snapshotIndex, removed: removedCount }];
  }
  if (rejectionBy(delivery, 'SN-5') !== null) return [...followHappenings, ...ignoredMessageHappenings(delivery)];
  // All chunks have the same length except the last, which was handled above as an installation.
  return [...followHappenings, { what: 'receivesChunk', leader, last: snapshotIndex, part: offset / data.length + 1 }];
}

export function snapshotResponseHappenings(
  delivery: MessageDelivery,
  { lastIncludedIndex: snapshotIndex, installed }: InstallSnapshotResponse,
): Happening[] {
  const { role } = delivery.after.volatile;
  if (role.name !== 'leader' || rejectionBy(delivery, 'SN-5') !== null || isFromNonMember(delivery))
    return ignoredMessageHappenings(delivery);
  // The leader sends the next chunk, which `chunkHappenings` describes.
  if (!installed) return [];
  return [...timeoutNowSent(delivery), countsCopy(delivery, snapshotIndex)];
}

/** Describes the snapshot chunks that a leader sends in an event, whatever triggered the sending (SN-3). */
export function chunkHappenings(event: SimEvent): Happening[] {
  const { before, after, fired } = event;
  const leader = after && leaderRoleIn(after);
  if (before === null || leader === null || fired.every(({ rule }) => rule !== 'SN-3')) return [];
  return recipientsOf(event, leader).flatMap((to): Happening[] => {
    const transfer = snapshotInFlightTo(leader.extras, to);
    if (transfer === undefined) return [];
    const { snapshot, offset, size } = transfer;
    const chunkCount = Math.max(1, Math.ceil(snapshot.data.length / size));
    const isResend = leaderRoleIn(before)?.extras.sending.includes(transfer) === true;
    const nextIndex = leader.nextIndex[to]!;
    return [
      {
        what: 'sendsChunk',
        to,
        next: nextIndex,
        last: snapshot.index,
        part: offset / size + 1,
        of: chunkCount,
        again: isResend,
      },
    ];
  });
}

export const SNAPSHOT_READERS: RuleReaders = {
  'SN-3': { acted: chunkFacts },
  'SN-4': {
    acted: onMessage('InstallSnapshotRequest', ({ leaderId, term }) => ({ leaderId, term })),
    refused: onMessage('InstallSnapshotRequest', ({ leaderId }) => ({ leaderId })),
    rejectedFor: () => 'term',
  },
  'SN-5': {
    acted: onMessage('InstallSnapshotRequest', ({ lastIncludedIndex }) => ({ lastIncludedIndex })),
    // The leader ignores the acknowledgment of a chunk that it is no longer waiting for.
    refused: onMessage('InstallSnapshotResponse', (_, { envelope }) => ({ follower: envelope!.from })),
  },
  'SN-6': {
    broken: onMessage('InstallSnapshotRequest', ({ lastIncludedIndex }, scene) => {
      const { commitIndex } = scene.before.volatile;
      const isAccepted = reportOf(scene, 'SN-4')?.verdict === 'acted' && reportOf(scene, 'SN-6') === undefined;
      // If the log contains the snapshot's last entry, the follower keeps its log anyway (SN-7).
      const isUnnecessary =
        isAccepted && reportOf(scene, 'SN-7') === undefined && !rules.installs(lastIncludedIndex, commitIndex);
      return isUnnecessary ? { lastIncludedIndex, commitIndex } : undefined;
    }),
  },
  'SN-7': {
    broken: onMessage('InstallSnapshotRequest', ({ lastIncludedIndex, lastIncludedTerm }, scene) => {
      const { persistent, volatile } = scene.before;
      const hasAllChunks =
        reportOf(scene, 'SN-5') !== undefined && rules.installs(lastIncludedIndex, volatile.commitIndex);
      return hasAllChunks && rules.keepsLog(persistent.log, lastIncludedIndex, lastIncludedTerm)
        ? { lastIncludedIndex }
        : undefined;
    }),
  },
  'SN-9': {
    broken: onAppendEntries((request, scene) => {
      const { log } = scene.before.persistent;
      const { prevLogIndex } = request;
      const wronglyRejected = reportOf(scene, 'AE-2')?.verdict === 'refused' && rules.consistent(log, request);
      return wronglyRejected ? { prevLogIndex, lastIncludedIndex: log.base.index } : undefined;
    }),
    reportedAs: 'AE-2',
  },
};

/** One report covers all chunks sent in an event, so it describes the follower that is furthest behind. */
function chunkFacts(scene: EventScene): Facts | undefined {
  const chunks = scene.happenings.filter((happening) => happening.what === 'sendsChunk');
  const [chunk] = chunks.sort((a, b) => a.next - b.next);
  return chunk && { follower: chunk.to, nextIndex: chunk.next, lastIncludedIndex: chunk.last };
}
