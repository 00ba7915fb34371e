/** Describes an event on demand, from the states before and after it, its message and the rules that fired. */
import { bySeverity } from '../../sim/checks/severity.ts';
import { clientOfMessage, messageKind, summarizeMessage } from '../../sim/network/message-kind.ts';
import type { Happening } from './happening.ts';
import { EventMark, type SimEvent, type Violation } from '../../sim/state/types.ts';
import type { EventRow } from './types.ts';
import { responseHappenings } from './clients/responses.ts';
import { consequenceHappenings } from './consequences.ts';
import { firedWithFacts } from './facts.ts';
import { inputHappenings } from './input.ts';
import { readHappenings } from './clients/reads.ts';
import { chunkHappenings } from './snapshots/snapshots.ts';

/** Returns one row of the Events list. `violations` are the safety violations that this event caused. */
export function describeEvent(event: SimEvent, violations: readonly Violation[] = []): EventRow {
  const { id, at, kind, server, cause, previous: previousEventAtServer, envelope, marks } = event;
  const violationHappenings = bySeverity(violations).map((violation): Happening => ({ what: 'violates', violation }));
  const happenings = [...violationHappenings, ...happeningsOf(event)];
  const fired = firedWithFacts(event, happenings);
  return {
    id,
    at,
    kind,
    server,
    cause,
    previous: previousEventAtServer,
    message: envelope?.id ?? 0,
    marks,
    happenings,
    fired,
  };
}

/** Returns the event's happenings, most important first. There is always at least one. */
function happeningsOf(event: SimEvent): readonly Happening[] {
  const happenings = [
    ...commandHappenings(event),
    ...lossHappenings(event),
    ...inputHappenings(event),
    ...chunkHappenings(event),
    ...consequenceHappenings(event),
    ...servingHappenings(event),
  ];
  return happenings.sort((a, b) => DISPLAY_ORDER.indexOf(a.what) - DISPLAY_ORDER.indexOf(b.what));
}

/** The display order of happenings, from most to least important. */
const DISPLAY_ORDER: readonly Happening['what'][] = [
  'violates',
  'commanded',
  'becomesLeader',
  'startsElection',
  'resigns',
  'appendsConfiguration',
  'stepsDownAfterRemoval',
  'abortsChange',
  'transfersLeadership',
  'sendsTimeoutNow',
  'abortsTransfer',
  'endsRounds',
  'beginsRound',
  'waitsToChange',
  'doesNotCampaign',
  'installs',
  'compacts',
  'lost',
  'removes',
  'startsPreVote',
  'deniesVote',
  'ignoresCandidate',
  'deniesPreVote',
  'wouldVote',
  'countsPreVote',
  'rejectsEntries',
  'mustNotCommit',
  'answersRead',
  'skipsCommand',
  'expiresSession',
  'commits',
  'votes',
  'appendsCommand',
  'clientEnds',
  'clientSees',
  'clientStopsReading',
  'redirectsClient',
  'rejectsRead',
  'answersFollower',
  'holdsRead',
  'followsLeader',
  'needsNoSnapshot',
  'receivesChunk',
  'sendsChunk',
  'learnsConfiguration',
  'stores',
  'lowersNextIndex',
  'countsVote',
  'learnsCommit',
  'opensSession',
  'renewsLease',
  'countsRound',
  'countsCopy',
  'clientSends',
  'clientReads',
  'clientRegisters',
  'clientQueues',
  'clientRetries',
  'clientHears',
  'answersClient',
  'waits',
  'losesLeaderContact',
  'checksQuorum',
  'adoptsTerm',
  'honorsLease',
  'alreadyHasEntries',
  'hearsHeartbeat',
  'sendsHeartbeats',
  'ignores',
  'applies',
  'writesDisk',
  'boots',
];

function commandHappenings({ command, refusal: rejection, envelope }: SimEvent): Happening[] {
  if (command === null) return [];
  const { name, args } = command;
  const message = 'message' in args && envelope !== null ? { message: summarizeMessage(envelope) } : {};
  return [{ what: 'commanded', name, args, refusal: rejection, ...message }];
}

function servingHappenings(event: SimEvent): Happening[] {
  const { before, after, marks, command } = event;
  if (before === null || after === null || (marks & EventMark.queuedWhilePaused) !== 0) return [];
  // Reads that were waiting when the server crashed are lost, so a restart must not describe them as served.
  return [...responseHappenings(event), ...readHappenings(event, command?.name === 'restart' ? after : before, after)];
}

function lossHappenings({ lost, envelope }: SimEvent): Happening[] {
  if (lost === null || envelope === null) return [];
  return [
    {
      what: 'lost',
      from: envelope.from,
      to: envelope.to,
      message: messageKind(envelope),
      why: lost,
      ...clientOfMessage(envelope),
    },
  ];
}
