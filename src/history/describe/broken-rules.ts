/**
 * The rules that a server did not obey, because they are off. The published rules are asked about the very same event:
 * whatever stands in for one of them, only what they would have decided otherwise is told as such.
 */
import type { Facts, Fired } from '../../raft/core/reports.ts';
import { lastIndex, lastTerm, termAt } from '../../raft/core/log.ts';
import type { RuleId } from '../../raft/catalog/index.ts';
import { rules } from '../../raft/core/rules.ts';
import type { AppendEntriesRequest } from '../../raft/core/messages.ts';
import type { Server } from '../../raft/core/types.ts';
import type { RuleReport } from './types.ts';
import type { Envelope } from '../../sim/state/envelope.ts';
import { AGAINST_AVAILABILITY } from './availability/broken-rules.ts';
import { AGAINST_CLIENTS } from './clients/broken-rules.ts';
import { lacksMajority } from './core/quorum-groups.ts';
import { AGAINST_MEMBERS } from './membership/broken-rules.ts';
import {
  acted,
  onAppendEntries,
  onRequestVote,
  leaderRoleIn,
  logWith,
  type FactReader,
  reportOf,
  type EventScene,
} from './core/scene.ts';
import { AGAINST_SNAPSHOTS } from './snapshots/broken-rules.ts';

export function disobeyed(scene: EventScene): readonly RuleReport[] {
  return (Object.keys(AGAINST) as RuleId[]).flatMap((rule) => {
    const report = reportOf(scene, rule);
    const facts = AGAINST[rule]!(scene, report?.facts ?? NO_FACTS);
    return facts === undefined ? [] : [{ rule, verdict: report?.verdict ?? 'acted', facts, off: true as const }];
  });
}

const NO_FACTS: Facts = {};

/** The facts that speak against what was done; `undefined` where the published rule would have done the same. */
const AGAINST: Partial<Record<RuleId, FactReader>> = {
  'PS-1': restarted(({ persistent, volatile }, after) =>
    volatile.writes.term <= volatile.writes.written && after.persistent.currentTerm < persistent.currentTerm
      ? { term: persistent.currentTerm, currentTerm: after.persistent.currentTerm }
      : undefined,
  ),
  'PS-2': restarted(({ persistent, volatile }, after) => {
    const { currentTerm, votedFor } = persistent;
    const forgotten = after.persistent.currentTerm === currentTerm && after.persistent.votedFor !== votedFor;
    return volatile.writes.term <= volatile.writes.written && forgotten ? { votedFor, currentTerm } : undefined;
  }),
  'PS-3': (scene) => lostTail(scene) ?? unwrittenCopy(scene),

  'TM-1': ({ before, after, envelope, fired }) => {
    if (envelope === null || !('term' in envelope.body) || isIgnored(envelope.body, fired)) return undefined;
    const { term } = envelope.body;
    const { currentTerm } = after.persistent;
    return term > before.persistent.currentTerm && term > currentTerm
      ? { term, currentTerm, sender: envelope.from }
      : undefined;
  },
  'TM-3': (scene) => {
    const { before, envelope } = scene;
    const { currentTerm } = before.persistent;
    if (envelope === null || !envelope.body.type.endsWith('Response') || !('term' in envelope.body)) return undefined;
    // RI-5: a readIndex holds however late it comes.
    if (envelope.body.type === 'ReadIndexResponse') return undefined;
    const { term } = envelope.body;
    return term < currentTerm && reportOf(scene, 'TM-3') === undefined
      ? { term, currentTerm, sender: envelope.from }
      : undefined;
  },

  'RV-2': onRequestVote(({ candidateId, term }, scene) => {
    const { votedFor, currentTerm } = scene.before.persistent;
    const free = term > currentTerm || rules.mayVote(votedFor, candidateId);
    return acted(scene, 'RV-2') && !free ? { candidateId, votedFor, term } : undefined;
  }),
  'RV-3': (scene) => {
    const { body } = scene.envelope ?? {};
    if (body?.type !== 'RequestVoteRequest' && body?.type !== 'PreVoteRequest') return undefined;
    const { candidateId, lastLogTerm, lastLogIndex } = body;
    const { log } = scene.before.persistent;
    const own = { ownLastLogTerm: lastTerm(log), ownLastLogIndex: lastIndex(log) };
    const refused = reportOf(scene, 'RV-3')?.verdict === 'refused';
    // Whoever would vote has looked at the log as well.
    if (!refused && !acted(scene, 'RV-3') && !acted(scene, 'PV-2')) return undefined;
    const upToDate = rules.upToDate(lastLogTerm, lastLogIndex, own.ownLastLogTerm, own.ownLastLogIndex);
    if (refused !== upToDate) return undefined;
    return upToDate ? { candidateId } : { candidateId, lastLogTerm, lastLogIndex, ...own };
  },
  'RV-5': onRequestVote((_, scene) => {
    const refuses = scene.happenings.some(({ what }) => what === 'refusesVote');
    return refuses && acted(scene, 'RV-5') ? {} : undefined;
  }),

  'EL-3': (scene, reported) => (acted(scene, 'EL-3') ? lacksMajority(scene, reported, 'votes') : undefined),

  'AE-1': onAppendEntries(({ leaderId, term }, scene) => {
    const { currentTerm } = scene.before.persistent;
    const refuses = rules.refusesOldLeader(term, currentTerm);
    return refuses && reportOf(scene, 'AE-1') === undefined ? { leaderId, term, currentTerm } : undefined;
  }),
  'AE-2': onAppendEntries((request, scene) => {
    const { log } = scene.before.persistent;
    if (!acted(scene, 'AE-2') || rules.consistent(log, request)) return undefined;
    const { prevLogIndex, prevLogTerm } = request;
    const ownLastIndex = lastIndex(log);
    return prevLogIndex > ownLastIndex
      ? { prevLogIndex, prevLogTerm, ownLastIndex }
      : { prevLogIndex, prevLogTerm, ownTerm: termAt(log, prevLogIndex) };
  }),
  'AE-3': onAppendEntries((request, scene) => {
    const kept = keptConflict(request, scene);
    if (kept > 0) return { kept };
    return deletesMatching(request, scene) ? reportOf(scene, 'AE-3')!.facts : undefined;
  }),
  'AE-4': onAppendEntries((request, scene) =>
    acted(scene, 'AE-4') && deletesMatching(request, scene) ? { from: request.prevLogIndex + 1 } : undefined,
  ),
  'AE-5': onAppendEntries(({ leaderCommit, prevLogIndex, entries }, { before, after }) => {
    const verified = prevLogIndex + entries.length;
    const { commitIndex } = after.volatile;
    const allowed = rules.followerCommitIndex(before.volatile.commitIndex, leaderCommit, verified, verified);
    return commitIndex > allowed ? { verified, commitIndex } : undefined;
  }),
  'AE-8': onAppendEntries((request, scene) => {
    const kept = keptConflict(request, scene);
    return kept > 0 && acted(scene, 'AE-8') ? { kept } : undefined;
  }),

  'CM-1': (scene, reported) => {
    if (!acted(scene, 'CM-1')) return undefined;
    const { to = 0, copies = 0 } = reported;
    const few = lacksMajority(scene, reported, 'copies', to);
    if (few !== undefined) return { to, ...few };
    const { currentTerm } = scene.after.persistent;
    const log = logWith(scene, to);
    const may = rules.mayCommit(log, to, currentTerm, scene.before.volatile.commitIndex);
    return may ? undefined : { to, copies, term: termAt(log, to), currentTerm };
  },
  'CM-3': onAppendEntries((_, { before, after }) => {
    const was = before.volatile.commitIndex;
    const { commitIndex } = after.volatile;
    return commitIndex < was ? { was, commitIndex } : undefined;
  }),

  ...AGAINST_MEMBERS,
  ...AGAINST_SNAPSHOTS,
  ...AGAINST_AVAILABILITY,
  ...AGAINST_CLIENTS,
};

/** PV-3, CQ-3: the question before an election and a yes to it begin no term, nor does what a loyal server ignores. */
const isIgnored = (message: Envelope['body'], fired: readonly Fired[]): boolean =>
  message.type === 'PreVoteRequest' ||
  (message.type === 'PreVoteResponse' && message.voteGranted) ||
  fired.some(({ rule, verdict }) => rule === 'CQ-3' && verdict === 'refused');

/** What a server has lost that its disk held when it crashed, unless the reader took it away. */
function restarted(read: (before: Server, after: Server) => Facts | undefined) {
  return ({ command, before, after }: EventScene): Facts | undefined =>
    command?.name === 'restart' && (command.args['lose'] ?? 'none') === 'none' ? read(before, after) : undefined;
}

const lostTail = restarted(({ persistent, volatile }, after) => {
  const last = lastIndex(persistent.log);
  const lost = volatile.writes.log <= volatile.writes.written && lastIndex(after.persistent.log) < last;
  return lost ? { lost: last } : undefined;
});

/** A leader that counts its own copy of an entry that its disk does not have yet. What is being written may be a snapshot. */
function unwrittenCopy(scene: EventScene): Facts | undefined {
  const { after, written } = scene;
  const { writes } = after.volatile;
  const copy = leaderRoleIn(after)?.matchIndex[after.id] ?? 0;
  const counted = acted(scene, 'PS-3') && writes.log > writes.written && copy > written;
  return counted ? { matchIndex: copy } : undefined;
}

/** The first entry that conflicts with the leader's and is kept; 0 where there is none. */
function keptConflict(request: AppendEntriesRequest, scene: EventScene): number {
  if (!acted(scene, 'AE-2') || acted(scene, 'AE-3')) return 0;
  return rules.conflict(scene.before.persistent.log, request);
}

function deletesMatching(request: AppendEntriesRequest, scene: EventScene): boolean {
  if (!acted(scene, 'AE-3')) return false;
  return reportOf(scene, 'AE-3')!.facts['from'] !== rules.conflict(scene.before.persistent.log, request);
}
