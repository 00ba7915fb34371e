/**
 * Text for a client: what it sends, what it receives, and what it knows in the end. No rule of Raft applies to a
 * client.
 */
import { readModeOf } from '#sim/settings/read-modes.ts';
import { pluralize } from '#sim/util/english.ts';
import { formatDuration } from '../core/numbers.ts';
import { serverRef, richText } from '../core/parts.ts';
import { commandName, dataText } from '../core/names.ts';
import { NO_RULE, rejectionReason, type OutcomeReasons, actionReason } from '../core/sentence.ts';

const attemptText = (attempt: number): string =>
  `The client has no result yet, so it tries again (attempt ${attempt}).`;

const RETRY_NOTES = {
  read: 'Repeating a read is harmless.',
  writeWithSession: 'The retry uses the same sequence number, so the command is executed at most once.',
  writeWithoutSession: 'Without a session, the command may be executed twice.',
} as const;

export const CLIENT_REASONS = {
  clientSends: ({ attempt }) =>
    actionReason(NO_RULE, [attempt <= 1 ? 'The client now waits for a response.' : attemptText(attempt)]),
  clientReads: ({ readMode, attempt }) =>
    actionReason(NO_RULE, [attempt <= 1 ? `The read mode is “${readModeOf(readMode).label}”.` : attemptText(attempt)]),
  clientRegisters: ({ command }) =>
    actionReason(NO_RULE, richText`The client needs a session before it can send the command ${commandName(command)}.`),
  clientQueues: () => rejectionReason(NO_RULE, richText`The client is still waiting for its session to open.`),
  clientRetries: ({ waited: waitTime, requestKind }, _me, { isUserTriggered }) => {
    const cause =
      waitTime === 0
        ? 'The leader stepped down without returning a result'
        : `The client received no response within ${formatDuration(waitTime)}`;
    return actionReason(NO_RULE, [`${isUserTriggered ? '' : `${cause}. `}${RETRY_NOTES[requestKind]}`]);
  },
  // A response that carries neither the result of a write nor the value of a read.
  clientReceivesResponse: ({ from, responseKind }) => {
    switch (responseKind) {
      case 'notLeader':
        return rejectionReason(NO_RULE, richText`${serverRef(from)} did not accept the client’s request.`);
      case 'tooLate':
        return rejectionReason(NO_RULE, richText`The client is no longer waiting for this response.`);
      case 'unknown':
        return rejectionReason(NO_RULE, richText`${serverRef(from)} is no longer the leader.`);
      case 'registered':
        return actionReason(NO_RULE, richText`The client will give each write a sequence number.`);
      case 'expired':
        return rejectionReason(NO_RULE, richText`The state machine did not execute this request.`);
    }
  },
  // `session` is set only if the client's session, or its failure to open one, affected the outcome.
  clientFinishesWrite: ({ outcome, result, session }) => {
    const reasons = {
      done: `The leader applied the command${result === '' ? '' : ` and returned ${dataText(result)}`}.`,
      unknown: 'The client never received a definite result.',
      gaveUp: 'No server accepted the command, so it had no effect.',
    };
    const sessionReasons = {
      repeated: `The command was executed only once, and the leader returned the saved response${result === '' ? '' : ` (${dataText(result)})`}.`,
      expired: `The client’s session has expired, ${outcome === 'unknown' ? 'and an earlier attempt may have been' : 'so the command was not'} executed.`,
      none: 'The client could not open a session for the command.',
    };
    return actionReason(NO_RULE, [session === undefined ? reasons[outcome] : sessionReasons[session]]);
  },
  clientGetsReadResult: ({ from, index }) =>
    actionReason(
      NO_RULE,
      richText`${serverRef(from)} had ${index === 0 ? 'not applied any entries' : `applied its log through entry ${index}`} when it responded.`,
    ),
  clientAbandonsRead: ({ attempts }) =>
    actionReason(
      NO_RULE,
      richText`The client did not get a value after ${pluralize(attempts, 'attempt', 'attempts')}.`,
    ),
} satisfies Partial<OutcomeReasons>;
