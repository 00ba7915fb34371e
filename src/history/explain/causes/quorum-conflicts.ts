/**
 * Why a safety property fell, told by who decided: majorities of the same members always share a server (§5.2), so where
 * two decisions exclude each other, either their quorums failed to meet, or whoever was in both broke its word.
 */
import { votersAmong, isMajority } from '../../../raft/core/configuration.ts';
import { type Entry, entryAt, lastIndex, lastTerm, sameEntry, termAt } from '../../../raft/core/log.ts';
import { rules as published } from '../../../raft/core/rules.ts';
import type { Index, Persistent, ServerId, Term } from '../../../raft/core/types.ts';
import { bySeverity } from '../../../sim/checks/severity.ts';
import { allLeaders, termGhost } from '../../../sim/state/ghost.ts';
import { leaderAdvancesCommit, type QuorumDecision, quorumDecisionIn } from '../../../sim/analysis/quorum-decisions.ts';
import type { History } from '../../record/history.ts';
import { worldAt } from '../../record/replay.ts';
import { itemAt, toArray } from '../../../sim/util/append-only-list.ts';
import { type EventId, EventMark, type SimEvent, type Violation } from '../../../sim/state/types.ts';
import { eventOf, lastEventWhere } from '../lookup/events.ts';
import type { QuorumConflict, QuorumOverlap, OverlapFailure } from '../types.ts';

export function findQuorumConflicts(history: History, event: SimEvent): readonly QuorumConflict[] {
  if ((event.marks & EventMark.violation) === 0) return [];
  const violations = toArray(history.end.violations).filter((violation) => violation.event === event.id);
  return bySeverity(violations).flatMap((violation) => quorumConflictOf(history, violation) ?? []);
}

/** Null where the property fell for another reason than what a majority decided. */
function quorumConflictOf(history: History, violation: Violation): QuorumConflict | null {
  const decisions = decisionsBehind(history, violation)
    .filter((decision) => decision !== null)
    .sort((a, b) => a.event - b.event);
  const [first, second] = decisions;
  // One alone that a majority has made is right: somebody else went wrong.
  if (first === undefined || (second === undefined && isRightful(first))) return null;
  const both = second === undefined ? [] : quorumOf(first).filter((id) => quorumOf(second).includes(id));
  const inBoth = (server: ServerId): QuorumOverlap => ({
    server,
    because: whyOverlapFailed(history, violation, server, first, second!),
  });
  return { violation, decisions, overlap: both.map(inBoth) };
}

const quorumOf = ({ agreed, configuration }: QuorumDecision): readonly ServerId[] => votersAmong(configuration, agreed);

const isRightful = ({ agreed, configuration }: QuorumDecision): boolean =>
  isMajority(configuration, (id) => agreed.includes(id));

function decisionsBehind(history: History, violation: Violation): readonly (QuorumDecision | null)[] {
  const { check, event, against, index, term, facts } = violation;
  switch (check) {
    case 'electionSafety':
      return [electionIn(history, against), electionIn(history, event)];
    case 'logMatching': {
      // Each of the two leaders of the term has made an entry of its own there.
      const leaders = history.end.ghost === null ? [] : (termGhost(history.end.ghost, term)?.leaders ?? []);
      const [first, second] = leaders.map(({ electedBy }) => electionIn(history, electedBy));
      return second === undefined ? [] : [first!, second];
    }
    case 'leaderCompleteness': {
      const row = history.end.ghost && itemAt(history.end.ghost.ledger, index - 1);
      if (!row) return [];
      const elected = row.event === against ? event : against;
      return [commitOf(history, row.entry, row.event), electionIn(history, elected)];
    }
    case 'commitRule':
    case 'stateMachineSafety': {
      if (facts['snapshot'] !== undefined) return [];
      const { ghost } = history.end;
      const committed = ghost && itemAt(ghost.ledger, index - 1)?.entry;
      const { uncompacted = null, after = null } = eventOf(history, event) ?? {};
      const log = (uncompacted ?? after)?.persistent.log;
      const taken = log && entryAt(log, index);
      const entries = [committed, taken].filter((entry) => entry !== undefined && entry !== null);
      const different = entries.length === 2 && sameEntry(entries[0]!, entries[1]!) ? entries.slice(1) : entries;
      return different.map((entry) => commitOf(history, entry, event));
    }
    case 'leaderAppendOnly':
    case 'applyOrder':
      return [];
  }
}

function electionIn(history: History, id: EventId): QuorumDecision | null {
  const event = eventOf(history, id);
  return event && quorumDecisionIn(event);
}

/** Who made `entry` a committed one, or took it for that, up to event `last`; null where no leader did. */
function commitOf(history: History, entry: Entry, last: EventId): QuorumDecision | null {
  const row = history.end.ghost && itemAt(history.end.ghost.ledger, entry.index - 1);
  if (row && !row.claimed && sameEntry(row.entry, entry)) return trulyCommitted(history, entry, row.event);
  const isIt = (event: SimEvent) =>
    leaderAdvancesCommit(event) &&
    event.before!.volatile.commitIndex < entry.index &&
    event.after!.volatile.commitIndex >= entry.index &&
    has((event.uncompacted ?? event.after!).persistent, entry.index, entry.term);
  const event = lastEventWhere(history, last + 1, EventMark.commit, 0, isIt);
  return event && quorumDecisionIn(event);
}

/** Copies count as soon as they are acknowledged, which may be long before the leader hears of it, or without that. */
function trulyCommitted(history: History, entry: Entry, event: EventId): QuorumDecision | null {
  const { ghost } = worldAt(history, { events: event + 1, now: 0 });
  for (const { server, term, log, committed, acked, configuration } of ghost === null ? [] : allLeaders(ghost)) {
    const own = entryAt(log, entry.index);
    if (committed < entry.index || own === undefined || !sameEntry(own, entry)) continue;
    const agreed = [...acked].flatMap((index, id) => (id > 0 && index >= committed ? [id] : []));
    return { kind: 'commit', event, server, term, index: entry.index, configuration, agreed };
  }
  return null;
}

function whyOverlapFailed(
  history: History,
  { index, term, facts }: Violation,
  server: ServerId,
  first: QuorumDecision,
  second: QuorumDecision,
): OverlapFailure {
  const elections = [first, second].filter(({ kind }) => kind === 'election');
  const votes = elections.map((election) => voteFor(history, server, election));
  if (votes.includes(null)) return 'notVoted';
  if (elections.length === 2) return 'votedTwice';
  if (elections.length === 0) return 'replacedEntry';
  const entryTerm = facts['entryTerm'] ?? term;
  const [vote] = votes as readonly SimEvent[];
  const { persistent } = vote!.before!;
  if (has(persistent, index, entryTerm)) return isNewer(vote!, persistent) ? 'newerLog' : 'olderLog';
  const got = (before: EventId) => gotEntry(history, server, index, entryTerm, before);
  if (got(vote!.id)) return 'lostEntry';
  return got(history.end.events) ? 'votedBefore' : 'neverHad';
}

function voteFor(history: History, voter: ServerId, { event, server, term }: QuorumDecision): SimEvent | null {
  return lastEventWhere(history, event + 1, EventMark.vote, voter, ({ before, after }) => {
    const [was, is] = [before?.persistent, after?.persistent];
    const voted = is?.votedFor === server && is.currentTerm === term;
    return voted && (was?.votedFor !== server || was.currentTerm !== term);
  });
}

/** RV-3, as published. */
function isNewer({ envelope }: SimEvent, { log }: Persistent): boolean {
  if (envelope?.body.type !== 'RequestVoteRequest') return false;
  const { lastLogTerm, lastLogIndex } = envelope.body;
  return published.upToDate(lastLogTerm, lastLogIndex, lastTerm(log), lastIndex(log));
}

function gotEntry(history: History, server: ServerId, index: Index, term: Term, before: EventId): boolean {
  const start = history.checkpoints[0]!.world.nodes[server - 1];
  if (start !== undefined && has(start.server.persistent, index, term)) return true;
  const gets = (event: SimEvent) => event.after !== null && has(event.after.persistent, index, term);
  return lastEventWhere(history, before, EventMark.append, server, gets) !== null;
}

/** What a snapshot covers is there too. */
const has = ({ log }: Persistent, index: Index, term: Term): boolean =>
  index <= lastIndex(log) && (index <= log.base.index || termAt(log, index) === term);
