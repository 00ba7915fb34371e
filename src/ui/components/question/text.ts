/** Words of answers, whoever asks. */
import { pluralize, formatList } from '../../../narration/index.ts';
import type { AnswerMessageRef } from './answers.ts';

const server = (id: number) => `S${id}`;

const MESSAGES: Readonly<Record<AnswerMessageRef['type'], string>> = {
  RequestVote: 'vote request',
  RequestVoteResponse: 'vote answer',
  AppendEntries: 'append',
  AppendEntriesResponse: 'append answer',
  InstallSnapshot: 'part of a snapshot',
  InstallSnapshotResponse: 'answer to a part',
  PreVote: 'pre-vote request',
  PreVoteResponse: 'pre-vote answer',
  TimeoutNow: 'call to lead',
  ReadIndex: 'request for a readIndex',
  ReadIndexResponse: 'readIndex',
  ClientRequest: "client's request",
  ClientAnswer: 'answer to the client',
};

export const questionText = {
  options: 'Answers',
  letter: (option: number) => String.fromCharCode(65 + option),
  yourPick: 'Your pick',
  right: 'Right',
  wrong: 'Not quite',
  behind: 'Common mistake:',

  /** As it is said of whoever gave it. */
  servers: (ids: readonly number[]) => formatList(ids.map(server), 'and'),
  message: ({ type, from, to }: AnswerMessageRef) =>
    type === 'ClientRequest'
      ? `${MESSAGES[type]} to ${server(to)}`
      : type === 'ClientAnswer'
        ? `${MESSAGES[type]} from ${server(from)}`
        : `${MESSAGES[type]} from ${server(from)} to ${server(to)}`,
  entry: (id: number, index: number) => `entry ${index} at S${id}`,
  oneOf: (items: readonly string[]) => formatList(items, 'or'),
  amount: (n: number, unit: string) => pluralize(n, unit.replace(/s$/, ''), unit).trim(),
  hands: (n: number) => pluralize(n, 'hand', 'hands'),

  handsFor: (option: string) => `Hands for ${option}`,
  less: (option: string) => `One hand less for ${option}`,
  more: (option: string) => `One hand more for ${option}`,
} as const;
