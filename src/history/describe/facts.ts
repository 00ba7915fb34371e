/**
 * The values behind what the rules decided, for whoever tells it. The core reports only what the states before and
 * after do not show, so that a report costs next to nothing; the rest is read off them here, when somebody asks.
 */
import type { Facts, Fired } from '../../raft/core/reports.ts';
import { lastIndex, lastTerm, termAt } from '../../raft/core/log.ts';
import { hasSentTimeoutNow } from '../../raft/replication/heartbeat-rounds.ts';
import type { RuleId } from '../../raft/catalog/index.ts';
import type { Leader, Server } from '../../raft/core/types.ts';
import type { Envelope } from '../../sim/state/envelope.ts';
import type { Happening } from './happening.ts';
import type { SimEvent } from '../../sim/state/types.ts';
import type { RuleReport } from './types.ts';
import { AVAILABILITY_ACTED, AVAILABILITY_REFUSED } from './availability/facts.ts';
import { disobeyed } from './broken-rules.ts';
import { MEMBERS_ACTED, MEMBERS_REFUSED } from './membership/facts.ts';
import {
  recipientsOf,
  onAppendEntries,
  onRequestVote,
  leaderRoleIn,
  logWith,
  type FactReader,
  type EventScene,
  senderAs,
} from './core/scene.ts';
import { SNAPSHOT_ACTED, SNAPSHOT_REFUSED } from './snapshots/facts.ts';

/**
 * The reports of the event, each with the values it looked at, under the names of Figure 2. First come the rules that
 * were not obeyed, whether the server reported on them or not.
 */
export function firedWithFacts(event: SimEvent, happenings: readonly Happening[]): readonly RuleReport[] {
  const { fired, before, uncompacted, after, envelope, command, written, options } = event;
  if (before === null || after === null || fired.length === 0) return fired;
  const scene = { before, after, uncompacted, envelope, command, written, fired, happenings, options };
  const off = disobeyed(scene);
  const obeyed = fired
    .filter(({ rule }) => !off.some((told) => told.rule === rule || REPORTED_AS[told.rule] === rule))
    .map((report): Fired => {
      const facts = (report.verdict === 'acted' ? ACTED : REFUSED)[report.rule]?.(scene, report.facts);
      return facts === undefined ? report : { ...report, facts: { ...report.facts, ...facts } };
    });
  return [...off, ...obeyed];
}

/** Rules that report under the name of another: it is not told as obeyed where they are not. */
const REPORTED_AS: Partial<Record<RuleId, RuleId>> = { 'SN-9': 'AE-2', 'MC-4': 'JC-2', 'MC-8': 'MC-9' };

const ACTED: Partial<Record<RuleId, FactReader>> = {
  'PS-1': ({ after }) => ({ currentTerm: after.persistent.currentTerm }),
  'PS-2': ({ before, after }) => ({
    votedFor: before.persistent.votedFor,
    term: before.persistent.currentTerm,
    currentTerm: after.persistent.currentTerm,
  }),
  'PS-3': ({ after }) => {
    const leader = leaderRoleIn(after);
    return leader === null
      ? { lastLogIndex: lastIndex(after.persistent.log) }
      : { matchIndex: leader.matchIndex[after.id] ?? 0 };
  },
  'PS-4': started,
  'RO-1': ({ after }) => ({ currentTerm: after.persistent.currentTerm }),
  'RO-2': ({ after }) => ({ term: after.persistent.currentTerm, leaderId: after.volatile.leaderId }),

  'TM-1': ({ before, envelope }) => {
    if (envelope === null || !('term' in envelope.body)) return undefined;
    return { term: envelope.body.term, currentTerm: before.persistent.currentTerm, sender: envelope.from };
  },

  'RV-2': onRequestVote(({ candidateId, term }) => ({ candidateId, term })),
  'RV-3': onRequestVote(({ candidateId, lastLogTerm, lastLogIndex }, { before }) => {
    const { log } = before.persistent;
    const own = { ownLastLogTerm: lastTerm(log), ownLastLogIndex: lastIndex(log) };
    return { candidateId, lastLogTerm, lastLogIndex, ...own };
  }),
  'RV-4': onRequestVote(({ candidateId, term }) => ({ candidateId, term })),
  'RV-5': onRequestVote(({ candidateId }) => ({ candidateId })),

  // A timer, the leader (LT-3) or a majority of pre-votes (PV-4) has begun it.
  'EL-1': ({ after, envelope, fired }) => {
    const { currentTerm } = after.persistent;
    if (envelope?.body.type === 'TimeoutNowRequest') return { currentTerm, leaderId: envelope.from };
    const { votes } = fired.find(({ rule }) => rule === 'PV-4')?.facts ?? {};
    return votes === undefined ? { currentTerm } : { currentTerm, votes };
  },
  'EL-4': ({ before, after }) => ({
    term: before.persistent.currentTerm,
    currentTerm: after.persistent.currentTerm,
  }),
  'EL-5': ({ before, after }) => ({
    currentTerm: after.persistent.currentTerm,
    nextIndex: lastIndex(before.persistent.log) + 1,
  }),
  'EL-6': newest,
  'EL-8': ({ before, after }) => ({
    leaderId: before.volatile.leaderId,
    currentTerm: after.persistent.currentTerm,
  }),

  'AE-2': onAppendEntries(({ prevLogIndex, prevLogTerm }, { before }) => {
    const { index } = before.persistent.log.base;
    // SN-9: what a snapshot covers is not compared.
    return prevLogIndex < index ? { prevLogIndex, lastIncludedIndex: index } : { prevLogIndex, prevLogTerm };
  }),
  'AE-4': ({ happenings }) => {
    const stored = happenings.find((h) => h.what === 'stores');
    return stored && { from: stored.first, to: stored.last };
  },
  'AE-5': onAppendEntries(({ leaderCommit }, { after }) => ({ leaderCommit, commitIndex: after.volatile.commitIndex })),
  'AE-6': ({ after }) => ({ currentTerm: after.persistent.currentTerm }),
  'AE-8': onAppendEntries(({ prevLogIndex, entries }) => ({
    from: prevLogIndex + 1,
    to: prevLogIndex + entries.length,
  })),
  'AE-9': ({ after }) => ({ leaderId: after.volatile.leaderId }),

  'LR-1': newest,
  'LR-2': ({ before, after }) => {
    const { lastApplied } = after.volatile;
    // A server alone in its cluster answers in the very event that brought the command.
    return { index: leaderRoleIn(before)?.pending[0]?.index ?? lastApplied, lastApplied };
  },
  'LR-3': (scene) => {
    const leader = leaderRoleIn(scene.after);
    if (leader === null) return undefined;
    const { nextIndex, sentIndex } = leader;
    const sent = recipientsOf(scene, leader).filter((id) => sentIndex[id]! >= nextIndex[id]!);
    if (sent.length === 0) return undefined;
    return {
      nextIndex: Math.min(...sent.map((id) => nextIndex[id]!)),
      to: Math.max(...sent.map((id) => sentIndex[id]!)),
    };
  },
  'LR-4': ({ before, after, envelope }) =>
    follower(after, envelope, (leader, id) => ({
      follower: id,
      matchIndex: leader.matchIndex[id]!,
      nextIndex: leader.nextIndex[id]!,
    })) ?? lastAnswer(before, envelope),
  'LR-5': steppedBack,
  'LR-6': steppedBack,

  'CM-2': ({ before, after }) => {
    const from = before.volatile.commitIndex + 1;
    const { log, currentTerm } = after.persistent;
    const to = after.volatile.commitIndex;
    // It was there before: by now a snapshot may have taken its place.
    return { from, term: termAt(before.persistent.log, from), to, lastTerm: termAt(log, to), currentTerm };
  },
  'CM-1': (scene, { to = 0 }) => ({
    term: termAt(logWith(scene, to), to),
    currentTerm: scene.after.persistent.currentTerm,
  }),
  'AP-1': ({ before, after }) => ({ from: before.volatile.lastApplied + 1, to: after.volatile.lastApplied }),

  ...MEMBERS_ACTED,
  ...AVAILABILITY_ACTED,
  ...SNAPSHOT_ACTED,
};

const candidate = senderAs('candidateId');

/** Who was refused, and of which terms the entry and the leader are that does not commit it. */
const REFUSED: Partial<Record<RuleId, FactReader>> = {
  'TM-3': senderAs('sender'),
  'RV-1': candidate,
  'RV-2': candidate,
  'RV-3': candidate,
  'RV-5': candidate,
  'AE-1': onAppendEntries(({ leaderId }) => ({ leaderId })),
  'CM-1': ({ after }, { index = 0 }) => {
    const { log, currentTerm } = after.persistent;
    const term = termAt(log, index);
    return term === currentTerm ? undefined : { term, currentTerm };
  },
  'CM-3': onAppendEntries(({ leaderId }) => ({ leaderId })),
  'LL-1': ({ after }) => (hasSentTimeoutNow(after) ? { sentTimeoutNow: 1 } : undefined),
  'LR-5': senderAs('follower'),
  'RI-5': senderAs('follower'),

  ...MEMBERS_REFUSED,
  ...AVAILABILITY_REFUSED,
  ...SNAPSHOT_REFUSED,
};

function started({ after }: EventScene): Facts {
  const { currentTerm, log } = after.persistent;
  return { currentTerm, lastLogIndex: lastIndex(log) };
}

/** The entry that a leader has just put at the end of its log. */
function newest({ after }: EventScene): Facts {
  const { log, currentTerm } = after.persistent;
  return { index: lastIndex(log), term: currentTerm };
}

function steppedBack({ before, after, envelope }: EventScene): Facts | undefined {
  const was = leaderRoleIn(before);
  if (was === null || envelope?.body.type !== 'AppendEntriesResponse') return undefined;
  const { conflictTerm, conflictIndex } = envelope.body;
  return follower(after, envelope, (leader, id) => ({
    follower: id,
    was: was.nextIndex[id]!,
    nextIndex: leader.nextIndex[id]!,
    ...(conflictIndex === 0 ? {} : { conflictTerm, conflictIndex }),
  }));
}

/** MC-9: with this answer the leader has stepped down, and keeps nothing of it. */
function lastAnswer(before: Server, envelope: Envelope | null): Facts | undefined {
  const was = leaderRoleIn(before);
  if (was === null || envelope?.body.type !== 'AppendEntriesResponse') return undefined;
  const matchIndex = Math.max(was.matchIndex[envelope.from]!, envelope.body.matchIndex);
  return { follower: envelope.from, matchIndex, nextIndex: matchIndex + 1 };
}

/** What a leader knows of the follower that answered it. */
function follower(after: Server, envelope: Envelope | null, read: (leader: Leader, from: number) => Facts) {
  const leader = leaderRoleIn(after);
  return leader === null || envelope === null ? undefined : read(leader, envelope.from);
}
