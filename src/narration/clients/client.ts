/** Text for a client: what it sends, what it receives, and what it knows in the end. No rule of Raft applies to a client. */
import { readModeOf } from '../../sim/settings/read-modes.ts';
import { formatSpan } from '../core/numbers.ts';
import { S, say } from '../core/parts.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

/** "x is 2". */
export const valueText = (key: string, value: string | null): string =>
  value === null ? `${key} has no value` : `${key} is ${value === '' ? 'empty' : value}`;

const attemptText = (attempt: number): string => `This is attempt ${attempt}: it has no final answer yet.`;

const REPEATED = {
  read: 'To read twice does no harm.',
  numbered: 'The command keeps its number in the session.',
  unnumbered: 'Without a session it may be executed twice.',
} as const;

export const CLIENT_SENTENCES = {
  clientSends: ({ client, to, command, attempt }) =>
    solidMarkSentence('', say`C${client} asks ${S(to)} for ${command}`, [
      attempt <= 1 ? 'It now waits for an answer.' : attemptText(attempt),
    ]),
  clientReads: ({ client, to, key, way, attempt }) =>
    solidMarkSentence('', say`C${client} asks ${S(to)} for the value of ${key}`, [
      attempt <= 1 ? `It reads ${readModeOf(way).how}.` : attemptText(attempt),
    ]),
  clientRegisters: ({ client, to, command }) =>
    solidMarkSentence('', say`C${client} asks ${S(to)} for a session`, say`It needs one to send ${command}.`),
  clientQueues: ({ client, command }) =>
    hollowMarkSentence('', say`C${client} keeps ${command} back`, say`It still waits for its session.`),
  clientRetries: ({ client, to, command, waited, as }) =>
    solidMarkSentence(
      '',
      say`C${client} sends ${command} again, to ${S(to)}`,
      say`${waited === 0 ? 'The leader stepped down without a result' : `No answer came for ${formatSpan(waited)}`}. ${REPEATED[as]}`,
    ),
  clientHears: ({ client, from, answer }) => {
    switch (answer) {
      case 'notLeader':
        return hollowMarkSentence(
          '',
          say`C${client} hears no from ${S(from)}`,
          say`${S(from)} has not taken its command.`,
        );
      case 'tooLate':
        return hollowMarkSentence(
          '',
          say`C${client} hears from ${S(from)} too late`,
          say`It no longer waits for this answer.`,
        );
      case 'unknown':
        return hollowMarkSentence(
          '',
          say`C${client} gets no result from ${S(from)}`,
          say`${S(from)} has stopped leading.`,
        );
      case 'registered':
        return solidMarkSentence('', say`C${client} has a session`, say`It numbers its writes from now on.`);
      case 'expired':
        return hollowMarkSentence(
          '',
          say`C${client} hears that its session has expired`,
          say`This request was not executed.`,
        );
    }
  },
  clientEnds: ({ client, command, outcome, result, session }) => {
    const ends = {
      done: [
        `knows that ${command} is done`,
        result === '' ? 'The leader has applied it.' : `The leader applied it and answered ${result}.`,
      ],
      unknown: [`cannot know the fate of ${command}`, 'No answer says whether it took effect.'],
      gaveUp: [`gives up on ${command}`, 'Every server that it asked refused, so it has no effect.'],
    } as const;
    const bySession = {
      repeated: `It was executed once, and this is the stored answer${result === '' ? '' : `, ${result}`}.`,
      expired: `Its session has expired, ${outcome === 'unknown' ? 'and an earlier copy may have been' : 'so it was not'} executed.`,
      none: 'It got no session to send it in.',
    };
    const [what, why] = ends[outcome];
    return solidMarkSentence('', say`C${client} ${what}`, [session === undefined ? why : bySession[session]]);
  },
  clientSees: ({ client, from, key, value, index }) =>
    solidMarkSentence(
      '',
      say`C${client} is told that ${valueText(key, value)}`,
      say`${S(from)} had applied ${index === 0 ? 'no entry' : `the log up to ${index}`}.`,
    ),
  clientStopsReading: ({ client, key, attempts }) =>
    solidMarkSentence('', say`C${client} gives up reading ${key}`, say`${attempts} requests have brought no value.`),
} satisfies Partial<SentenceWriters>;
