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
  here: MessageDelivery,
  { leaderId: leader, term, entries }: AppendEntriesRequest,
): Happening[] {
  const { before, after } = here;
  const refusal = rejectionBy(here, 'AE-1', 'AE-2');
  const followed = followsLeader(here, leader, term);
  if (refusal !== null)
    return [...followed, { what: 'refusesEntries', leader, rule: refusal.rule, facts: refusal.facts }];
  if (rejectionBy(here, 'RO-2') !== null) return ignoredMessageHappenings(here);
  // Only with a broken rule does a heartbeat change a log, or is the same log written anew.
  const changes = before.persistent.log === after.persistent.log ? [] : changesOfLog(here, leader);
  if (entries.length === 0) {
    const untimed = canCampaign(after, here.options) ? {} : { untimed: true as const };
    return [...followed, ...changes, { what: 'hearsHeartbeat', leader, term, ...untimed }];
  }
  if (changes.length > 0) return [...followed, ...changes];
  return [...followed, { what: 'hasAlready', leader, last: entries[entries.length - 1]!.index }];
}

/** The log from the first index on at which the two states differ. */
function changesOfLog({ before, after }: MessageDelivery, leader: ServerId): Happening[] {
  const was = before.persistent.log;
  const is = after.persistent.log;
  let first = Math.min(lastIndex(was), lastIndex(is)) + 1;
  while (first > 1 && termAt(was, first - 1) !== termAt(is, first - 1)) first--;
  const found: Happening[] = [];
  const terms = was.entries.slice(first - 1 - was.base.index, was.length).map(({ term }) => term);
  if (terms.length > 0) found.push({ what: 'removes', first, last: lastIndex(was), terms });
  if (lastIndex(is) >= first) found.push({ what: 'stores', leader, first, last: lastIndex(is) });
  return found;
}

export const FOLLOWER_READERS: RuleReaders = {
  'AE-1': {
    refused: onAppendEntries(({ leaderId }) => ({ leaderId })),
    broken: onAppendEntries(({ leaderId, term }, scene) => {
      const { currentTerm } = scene.before.persistent;
      const refuses = rules.refusesOldLeader(term, currentTerm);
      return refuses && reportOf(scene, 'AE-1') === undefined ? { leaderId, term, currentTerm } : undefined;
    }),
    rejectedFor: () => 'term',
  },
  'AE-2': {
    acted: onAppendEntries(({ prevLogIndex, prevLogTerm }, { before }) => {
      const { index } = before.persistent.log.base;
      // SN-9: what a snapshot covers is not compared.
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
      const kept = keptConflict(request, scene);
      if (kept > 0) return { kept };
      return deletesMatching(request, scene) ? reportOf(scene, 'AE-3')!.facts : undefined;
    }),
  },
  'AE-4': {
    acted: ({ happenings }) => {
      const stored = happenings.find((h) => h.what === 'stores');
      return stored && { from: stored.first, to: stored.last };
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
      const verified = prevLogIndex + entries.length;
      const { commitIndex } = after.volatile;
      const allowed = rules.followerCommitIndex(before.volatile.commitIndex, leaderCommit, verified, verified);
      return commitIndex > allowed ? { verified, commitIndex } : undefined;
    }),
  },
  'AE-8': {
    acted: onAppendEntries(({ prevLogIndex, entries }) => ({
      from: prevLogIndex + 1,
      to: prevLogIndex + entries.length,
    })),
    broken: onAppendEntries((request, scene) => {
      const kept = keptConflict(request, scene);
      return kept > 0 && didRuleAct(scene, 'AE-8') ? { kept } : undefined;
    }),
  },
};

/** The first entry that conflicts with the leader's and is kept; 0 where there is none. */
function keptConflict(request: AppendEntriesRequest, scene: EventScene): number {
  if (!didRuleAct(scene, 'AE-2') || didRuleAct(scene, 'AE-3')) return 0;
  return rules.conflict(scene.before.persistent.log, request);
}

function deletesMatching(request: AppendEntriesRequest, scene: EventScene): boolean {
  if (!didRuleAct(scene, 'AE-3')) return false;
  return reportOf(scene, 'AE-3')!.facts['from'] !== rules.conflict(scene.before.persistent.log, request);
}
