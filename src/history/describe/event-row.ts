/**
 * Describes an event on demand, from the states before and after it, its message and the rules that fired. An outcome
 * is one thing that a server or client did in the event.
 */
import { hasResizedQuorum } from '#sim/analysis/quorum-status.ts';
import { bySeverity } from '#sim/checks/severity.ts';
import { clientOfMessage, messageKind, summarizeMessage } from '#sim/network/message-kind.ts';
import { delayedChangeOutcomes, transferStartOutcomes } from './availability/transfer.ts';
import { termAndRoleOutcomes } from './elections/elections.ts';
import { membershipOutcomes } from './membership/changes.ts';
import type { EventOutcome } from './outcome.ts';
import { EventMark, NO_MESSAGE, type SimEvent, type Violation } from '#sim/state/types.ts';
import { applyOutcomes, commitOutcomes } from './replication/commitment.ts';
import type { EventRow } from './types.ts';
import { responseOutcomes } from './clients/responses.ts';
import { ruleReportsWithFacts } from './facts.ts';
import { inputOutcomes } from './input.ts';
import { pendingReadOutcomes } from './clients/reads.ts';
import { compactionOutcomes, sentChunkOutcomes } from './snapshots/snapshots.ts';
import { withoutPosition } from '#sim/commands/index.ts';

/** Returns one row of the Events list. `violations` are the safety violations that this event caused. */
export function describeEvent(event: SimEvent, violations: readonly Violation[] = []): EventRow {
  const { id, at, kind, server, cause, envelope, marks } = event;
  const violationOutcomes = bySeverity(violations).map((violation): EventOutcome => ({ what: 'violates', violation }));
  const outcomes = [...violationOutcomes, ...outcomesOf(event)];
  const firedRules = ruleReportsWithFacts(event, outcomes);
  const row = { id, at, kind, server, cause, message: envelope?.id ?? NO_MESSAGE, marks, outcomes, firedRules };
  return hasResizedQuorum(event.options) ? { ...row, hasResizedQuorum: true } : row;
}

/** Returns the event's outcomes, most important first. There is always at least one. */
export function outcomesOf(event: SimEvent): readonly EventOutcome[] {
  const outcomes = [
    ...commandOutcomes(event),
    ...lossOutcomes(event),
    ...inputOutcomes(event),
    ...sentChunkOutcomes(event),
    ...consequenceOutcomes(event),
    ...requestHandlingOutcomes(event),
  ];
  return outcomes.sort((a, b) => DISPLAY_ORDER.indexOf(a.what) - DISPLAY_ORDER.indexOf(b.what));
}

/** The display order of outcomes, from most to least important. */
const DISPLAY_ORDER: readonly EventOutcome['what'][] = [
  'violates',
  'userCommand',
  'becomesLeader',
  'startsElection',
  'stepsDownWithoutQuorum',
  'stepsDownOnRequest',
  'appendsConfiguration',
  'stepsDownAfterRemoval',
  'forgetsVote',
  'abortsChange',
  'transfersLeadership',
  'sendsTimeoutNow',
  'abortsTransfer',
  'finishesCatchUp',
  'beginsCatchUpRound',
  'delaysMembershipChange',
  'doesNotCampaign',
  'keepsConfiguration',
  'installsSnapshot',
  'compacts',
  'lost',
  'deletesEntries',
  'startsPreVote',
  'deniesVote',
  'ignoresCandidate',
  'deniesPreVote',
  'grantsPreVote',
  'countsPreVote',
  'rejectsEntries',
  'cannotCommitOlderTerm',
  'servesRead',
  'skipsCommand',
  'expiresSession',
  'commits',
  'votes',
  'appendsCommand',
  'clientFinishesWrite',
  'clientGetsReadResult',
  'clientAbandonsRead',
  'redirectsClient',
  'rejectsRead',
  'repliesToReadIndexRequest',
  'queuesRead',
  'followsLeader',
  'needsNoSnapshot',
  'receivesChunk',
  'sendsChunk',
  'learnsConfiguration',
  'storesEntries',
  'lowersMatchIndex',
  'lowersNextIndex',
  'countsVote',
  'learnsCommit',
  'opensSession',
  'renewsLease',
  'countsHeartbeatResponse',
  'countsReplica',
  'clientSends',
  'clientReads',
  'clientRegisters',
  'clientQueues',
  'clientRetries',
  'clientReceivesResponse',
  'respondsToClient',
  'queuedWhilePaused',
  'losesLeaderContact',
  'checksQuorum',
  'adoptsTerm',
  // A server ignores candidates, because a leader's lease may still depend on it.
  'honorsLease',
  'alreadyHasEntries',
  'receivesHeartbeat',
  'sendsHeartbeats',
  'ignores',
  'applies',
  'writesDisk',
  'boots',
];

function commandOutcomes({ command, rejection, envelope, before }: SimEvent): EventOutcome[] {
  if (command === null) return [];
  const message = 'message' in command.args && envelope !== null ? { message: summarizeMessage(envelope) } : {};
  const role = before?.volatile.role.name === 'leader' ? { isAtLeader: true as const } : {};
  return [{ what: 'userCommand', ...withoutPosition(command), rejection, ...message, ...role }];
}

function requestHandlingOutcomes(event: SimEvent): EventOutcome[] {
  const { before, after, marks, command } = event;
  if (before === null || after === null || (marks & EventMark.queuedWhilePaused) !== 0) return [];
  // Reads that were waiting when the server crashed are lost, so a restart must not describe them as served.
  return [
    ...responseOutcomes(event),
    ...pendingReadOutcomes(event, command?.name === 'restart' ? after : before, after),
  ];
}

function lossOutcomes({ lossReason, envelope }: SimEvent): EventOutcome[] {
  if (lossReason === null || envelope === null) return [];
  return [
    {
      what: 'lost',
      from: envelope.from,
      to: envelope.to,
      message: messageKind(envelope),
      lossReason,
      ...clientOfMessage(envelope),
    },
  ];
}

/**
 * Describes the state changes that an event's input caused, by comparing the server before and after the event. Each
 * change, such as a new term or a commit, becomes one `EventOutcome`.
 */
function consequenceOutcomes(event: SimEvent): EventOutcome[] {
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
