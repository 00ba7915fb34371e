/**
 * Text for a client: what it sends, what it receives, and what it knows in the end. No rule of Raft applies to a
 * client.
 */
import { readModeOf } from '../../sim/settings/read-modes.ts';
import { pluralize } from '../../sim/util/english.ts';
import { formatDuration } from '../core/numbers.ts';
import { serverRef, richText } from '../core/parts.ts';
import { commandName } from '../core/phrases.ts';
import { NO_RULE, rejectionSentence, type OutcomeSentenceWriters, actionSentence } from '../core/sentence.ts';

/** Describes a value that was read: "x is 2". */
export const valueText = (key: string, value: string | null): string =>
  value === null ? `${key} has no value` : `${key} is ${value === '' ? 'an empty string' : value}`;

const attemptText = (attempt: number): string =>
  `The client has no result yet, so it tries again (attempt ${attempt}).`;

const RETRY_NOTES = {
  read: 'Repeating a read is harmless.',
  writeWithSession: 'The retry uses the same sequence number, so the command is executed at most once.',
  writeWithoutSession: 'Without a session, the command may be executed twice.',
} as const;

/** The sentence for each outcome of an event at a client: a Raft rule (always none), a headline and a reason. */
export const CLIENT_SENTENCES = {
  clientSends: ({ client, to, command, attempt }) =>
    actionSentence(NO_RULE, richText`C${client} sends ${commandName(command)} to ${serverRef(to)}`, [
      attempt <= 1 ? 'The client now waits for a response.' : attemptText(attempt),
    ]),
  clientReads: ({ client, to, key, readMode, attempt }) =>
    actionSentence(NO_RULE, richText`C${client} sends ${serverRef(to)} a request to read ${key}`, [
      attempt <= 1 ? `The read mode is “${readModeOf(readMode).label}”.` : attemptText(attempt),
    ]),
  clientRegisters: ({ client, to, command }) =>
    actionSentence(
      NO_RULE,
      richText`C${client} requests a session from ${serverRef(to)}`,
      richText`The client needs a session before it can send the command ${commandName(command)}.`,
    ),
  clientQueues: ({ client, command }) =>
    rejectionSentence(
      NO_RULE,
      richText`C${client} queues ${commandName(command)}`,
      richText`The client is still waiting for its session to open.`,
    ),
  clientRetries: ({ client, to, command, waited: waitTime, requestKind: retryKind }) =>
    actionSentence(
      NO_RULE,
      richText`C${client} resends ${commandName(command)} to ${serverRef(to)}`,
      richText`${waitTime === 0 ? 'The leader stepped down without returning a result' : `The client received no response within ${formatDuration(waitTime)}`}. ${RETRY_NOTES[retryKind]}`,
    ),
  // A response that carries neither the result of a write nor the value of a read.
  clientReceivesResponse: ({ client, from, responseKind }) => {
    switch (responseKind) {
      case 'notLeader':
        return rejectionSentence(
          NO_RULE,
          richText`C${client} receives a rejection from ${serverRef(from)}`,
          richText`${serverRef(from)} did not accept the client’s request.`,
        );
      case 'tooLate':
        return rejectionSentence(
          NO_RULE,
          richText`C${client} receives a late response from ${serverRef(from)}`,
          richText`The client is no longer waiting for this response.`,
        );
      case 'unknown':
        return rejectionSentence(
          NO_RULE,
          richText`C${client} does not get a result from ${serverRef(from)}`,
          richText`${serverRef(from)} is no longer the leader.`,
        );
      case 'registered':
        return actionSentence(
          NO_RULE,
          richText`C${client} now has a session`,
          richText`The client will give each write a sequence number.`,
        );
      case 'expired':
        return rejectionSentence(
          NO_RULE,
          richText`C${client} learns that its session has expired`,
          richText`The state machine did not execute this request.`,
        );
    }
  },
  // `session` is set only if the client's session, or its failure to open one, affected the outcome.
  clientFinishesWrite: ({ client, command, outcome, result, session }) => {
    const outcomes = {
      done: [
        `learns that ${commandName(command)} succeeded`,
        `The leader applied the command${result === '' ? '' : ` and returned ${result}`}.`,
      ],
      unknown: [
        `cannot tell whether ${commandName(command)} took effect`,
        'The client never received a definite result.',
      ],
      gaveUp: [
        `gives up on ${commandName(command)}`,
        'Every server that the client contacted rejected the command, so it had no effect.',
      ],
    } as const;
    const sessionReasons = {
      repeated: `The command was executed only once, and the leader returned the saved response${result === '' ? '' : ` (${result})`}.`,
      expired: `The client’s session has expired, ${outcome === 'unknown' ? 'and an earlier attempt may have been' : 'so the command was not'} executed.`,
      none: 'The client could not open a session for the command.',
    };
    const [outcomeText, reason] = outcomes[outcome];
    return actionSentence(NO_RULE, richText`C${client} ${outcomeText}`, [
      session === undefined ? reason : sessionReasons[session],
    ]);
  },
  clientGetsReadResult: ({ client, from, key, value, index }) =>
    actionSentence(
      NO_RULE,
      richText`C${client} receives a response saying that ${valueText(key, value)}`,
      richText`${serverRef(from)} had ${index === 0 ? 'not applied any entries' : `applied its log through entry ${index}`} when it responded.`,
    ),
  clientAbandonsRead: ({ client, key, attempts }) =>
    actionSentence(
      NO_RULE,
      richText`C${client} gives up on reading ${key}`,
      richText`The client did not get a value after ${pluralize(attempts, 'attempt', 'attempts')}.`,
    ),
} satisfies Partial<OutcomeSentenceWriters>;
