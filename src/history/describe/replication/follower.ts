/** AppendEntries at a follower (§5.3): the consistency check, and the changes to its log. */
import { lastIndex, termAt } from '../../../raft/core/log.ts';
import type { AppendEntriesRequest } from '../../../raft/core/messages.ts';
import { rules } from '../../../raft/core/rules.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import { canCampaign } from '../../../raft/roles/election-timer.ts';
import { followsLeader, ignoredMessageHappenings, type MessageDelivery, rejectionBy } from '../core/delivery.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import { didRuleAct, type EventScene, onAppendEntries, reportOf } from '../core/scene.ts';
import type { Happening } from '../happening.ts';

export function appendRequestHappenings(
  delivery: MessageDelivery,
  { leaderId: leader, term, entries }: AppendEntriesRequest,
): Happening[] {
  const { before, after } = delivery;
  const rejection = rejectionBy(delivery, 'AE-1', 'AE-2');
  const followHappenings = followsLeader(delivery, leader, term);
  if (rejection !== null)
    return [...followHappenings, { what: 'rejectsEntries', leader, rule: rejection.rule, facts: rejection.facts }];
  if (rejectionBy(delivery, 'RO-2') !== null) return ignoredMessageHappenings(delivery);
  // A heartbeat changes the log, or identical entries are rewritten, only if a rule is broken.
  const changes = before.persistent.log === after.persistent.log ? [] : changesOfLog(delivery, leader);
  if (entries.length === 0) {
    // `untimed` marks a server that has no election timer to reset, such as a learner.
    const noTimerField = canCampaign(after, delivery.options) ? {} : { untimed: true as const };
    return [...followHappenings, ...changes, { what: 'hearsHeartbeat', leader, term, ...noTimerField }];
  }
  if (changes.length > 0) return [...followHappenings, ...changes];
  return [...followHappenings, { what: 'alreadyHasEntries', leader, last: entries[entries.length - 1]!.index }];
}

/** Describes the entries that were deleted and stored, starting at the first index where the two logs differ. */
function changesOfLog({ before, after }: MessageDelivery, leader: ServerId): Happening[] {
  const logBefore = before.persistent.log;
  const logAfter = after.persistent.log;
  let firstChangedIndex = Math.min(lastIndex(logBefore), lastIndex(logAfter)) + 1;
  while (firstChangedIndex > 1 && termAt(logBefore, firstChangedIndex - 1) !== termAt(logAfter, firstChangedIndex - 1))
    firstChangedIndex--;
  const happenings: Happening[] = [];
  const terms = logBefore.entries
    .slice(firstChangedIndex - 1 - logBefore.base.index, logBefore.length)
    .map(({ term }) => term);
  if (terms.length > 0)
    happenings.push({ what: 'removes', first: firstChangedIndex, last: lastIndex(logBefore), terms });
  if (lastIndex(logAfter) >= firstChangedIndex)
    happenings.push({ what: 'stores', leader, first: firstChangedIndex, last: lastIndex(logAfter) });
  return happenings;
}

export const FOLLOWER_READERS: RuleReaders = {
  'AE-1': {
    refused: onAppendEntries(({ leaderId }) => ({ leaderId })),
    broken: onAppendEntries(({ leaderId, term }, scene) => {
      const { currentTerm } = scene.before.persistent;
      const mustReject = rules.refusesOldLeader(term, currentTerm);
      return mustReject && reportOf(scene, 'AE-1') === undefined ? { leaderId, term, currentTerm } : undefined;
    }),
    rejectedFor: () => 'term',
  },
  'AE-2': {
    acted: onAppendEntries(({ prevLogIndex, prevLogTerm }, { before }) => {
      const { index } = before.persistent.log.base;
      // The consistency check skips entries that a snapshot covers (SN-9).
      return prevLogIndex < index ? { prevLogIndex, lastIncludedIndex: index } : { prevLogIndex, prevLogTerm };
    }),
    broken: onAppendEntries((request, scene) => {
      const { log } = scene.before.persistent;
      if (!didRuleAct(scene, 'AE-2') || rules.consistent(log, request)) return undefined;
      const { prevLogIndex, prevLogTerm } = request;
      const ownLastIndex = lastIndex(log);
      return prevLogIndex > ownLastIndex
        ? { prevLogIndex, prevLogTerm, ownLastIndex }
        : { prevLogIndex, prevLogTerm, ownTerm: termAt(log, prevLogIndex) };
    }),
    rejectedFor: () => 'prevEntry',
  },
  'AE-3': {
    broken: onAppendEntries((request, scene) => {
      const conflictIndex = keptConflict(request, scene);
      if (conflictIndex > 0) return { kept: conflictIndex };
      return deletesMatching(request, scene) ? reportOf(scene, 'AE-3')!.facts : undefined;
    }),
  },
  'AE-4': {
    acted: ({ happenings }) => {
      const storeHappening = happenings.find((happening) => happening.what === 'stores');
      return storeHappening && { from: storeHappening.first, to: storeHappening.last };
    },
    broken: onAppendEntries((request, scene) =>
      didRuleAct(scene, 'AE-4') && deletesMatching(request, scene) ? { from: request.prevLogIndex + 1 } : undefined,
    ),
  },
  'AE-5': {
    acted: onAppendEntries(({ leaderCommit }, { after }) => ({
      leaderCommit,
      commitIndex: after.volatile.commitIndex,
    })),
    broken: onAppendEntries(({ leaderCommit, prevLogIndex, entries }, { before, after }) => {
      const lastVerifiedIndex = prevLogIndex + entries.length;
      const { commitIndex } = after.volatile;
      const maxCommitIndex = rules.followerCommitIndex(
        before.volatile.commitIndex,
        leaderCommit,
        lastVerifiedIndex,
        lastVerifiedIndex,
      );
      return commitIndex > maxCommitIndex ? { verified: lastVerifiedIndex, commitIndex } : undefined;
    }),
  },
  'AE-8': {
    acted: onAppendEntries(({ prevLogIndex, entries }) => ({
      from: prevLogIndex + 1,
      to: prevLogIndex + entries.length,
    })),
    broken: onAppendEntries((request, scene) => {
      const conflictIndex = keptConflict(request, scene);
      return conflictIndex > 0 && didRuleAct(scene, 'AE-8') ? { kept: conflictIndex } : undefined;
    }),
  },
};

/** Returns the index of the first conflicting entry that the follower failed to delete, or 0 if there is none. */
function keptConflict(request: AppendEntriesRequest, scene: EventScene): number {
  if (!didRuleAct(scene, 'AE-2') || didRuleAct(scene, 'AE-3')) return 0;
  return rules.conflict(scene.before.persistent.log, request);
}

function deletesMatching(request: AppendEntriesRequest, scene: EventScene): boolean {
  if (!didRuleAct(scene, 'AE-3')) return false;
  return reportOf(scene, 'AE-3')!.facts['from'] !== rules.conflict(scene.before.persistent.log, request);
}
