/** Answers as words, and which of the things on the picture may be one. Pure. */
import { chosenText } from '../../../content/lessons/poll-choices.ts';
import { correctOptions, optionText, type WrongAnswerFeedback } from '../../../formats/multiple-choice.ts';
import type { LessonAnswer, AnswerPrompt, LessonQuestion } from '../../../content/lessons/types.ts';
import type { MessageInFlight } from '../../store/index.ts';
import { asSentence } from '../text/as-sentence.ts';
import { questionText } from './text.ts';

export type AnswerMessageRef = Extract<LessonAnswer, { kind: 'message' }>['message'];
type Kinds = Readonly<Record<MessageInFlight['kind'], AnswerMessageRef['type']>>;

const TYPES: Kinds = {
  voteRequest: 'RequestVote',
  voteGranted: 'RequestVoteResponse',
  voteRefused: 'RequestVoteResponse',
  heartbeat: 'AppendEntries',
  append: 'AppendEntries',
  stored: 'AppendEntriesResponse',
  mismatch: 'AppendEntriesResponse',
  oldTerm: 'AppendEntriesResponse',
  snapshot: 'InstallSnapshot',
  snapshotPart: 'InstallSnapshotResponse',
  preVoteRequest: 'PreVote',
  preVoteGranted: 'PreVoteResponse',
  preVoteRefused: 'PreVoteResponse',
  timeoutNow: 'TimeoutNow',
  readIndexRequest: 'ReadIndex',
  readIndexGranted: 'ReadIndexResponse',
  readIndexRefused: 'ReadIndexResponse',
  clientRequest: 'ClientRequest',
  clientAnswer: 'ClientAnswer',
};

export const messageRefOf = ({ kind, from, to }: Pick<MessageInFlight, 'kind' | 'from' | 'to'>): AnswerMessageRef => ({
  type: TYPES[kind],
  from,
  to,
});

export const isSameMessageRef = (a: AnswerMessageRef, b: AnswerMessageRef): boolean =>
  a.type === b.type && a.from === b.from && a.to === b.to;

/** Of several that are meant by the same words the one that was sent first. */
export function findMessage(messages: readonly MessageInFlight[], ref: AnswerMessageRef): MessageInFlight | undefined {
  return [...messages]
    .sort((a, b) => a.sentAt - b.sentAt || a.id - b.id)
    .find((one) => isSameMessageRef(messageRefOf(one), ref));
}

/** What a click on a message may mean, each once, in the order of servers. */
export function selectableMessages(messages: readonly MessageInFlight[]): readonly MessageInFlight[] {
  const first = messages.filter((one) => findMessage(messages, messageRefOf(one)) === one);
  return first.sort((a, b) => a.from - b.from || a.to - b.to || a.id - b.id);
}

/** More entries than any lesson asks for. */
export const MAX_ANSWER_LOG_LENGTH = 12;

/** "1 1 4", "114" where no term has two digits, and whatever else is typed, as terms. */
export function parseLogAnswer(text: string, oneDigit: boolean): readonly number[] {
  const numbers = text.match(oneDigit ? /\d/g : /\d+/g) ?? [];
  return numbers.slice(0, MAX_ANSWER_LOG_LENGTH).map(Number);
}

export const termsOfLogAnswer = (log: string): readonly number[] => log.trim().split(/\s+/).filter(Boolean).map(Number);

/** Whether several servers may be clicked: also where one is right and some believe in several. */
export function allowsSeveralServers({ right, wrong = [] }: Extract<AnswerPrompt, { kind: 'server' }>): boolean {
  return right.length > 1 || wrong.some(({ answer }) => [answer].flat().length > 1);
}

/** A chosen server joins or leaves the others; of one alone the newest counts. */
export function toggleServerInAnswer(
  draft: LessonAnswer | null,
  server: number,
  several: boolean,
): LessonAnswer | null {
  const before = draft?.kind === 'server' ? draft.servers : [];
  const servers = before.includes(server)
    ? before.filter((id) => id !== server)
    : [...(several ? before : []), server].sort((a, b) => a - b);
  return servers.length === 0 ? null : { kind: 'server', servers };
}

/** What was answered, as the reader would say it. */
export function answerText(answer: LessonAnswer, { prompt }: LessonQuestion): string {
  switch (answer.kind) {
    case 'choice':
      return chosenText(prompt, answer.option);
    case 'server':
      return questionText.servers(answer.servers);
    case 'message':
      return questionText.message(answer.message);
    case 'entry':
      return questionText.entry(answer.server, answer.index);
    case 'log':
      return answer.log;
    case 'number':
      return questionText.amount(answer.number, prompt.kind === 'number' ? prompt.unit : '');
    case 'hands':
      return questionText.hands(answer.hands.reduce((sum, n) => sum + n, 0));
  }
}

export function correctAnswerText(prompt: AnswerPrompt): string {
  switch (prompt.kind) {
    case 'choice':
      return questionText.oneOf(correctOptions(prompt).map(optionText));
    case 'server':
      return questionText.servers(prompt.right);
    case 'message':
      return questionText.oneOf(prompt.right.map(questionText.message));
    case 'entry':
      return questionText.oneOf(prompt.right.map(({ server, index }) => questionText.entry(server, index)));
    case 'log':
      return prompt.right;
    case 'number':
      return questionText.amount(prompt.right, prompt.unit);
  }
}

/** The feedback for a wrong answer as one line. A scenario file may leave out either part. */
export function feedbackText({ misconception, because }: WrongAnswerFeedback): string {
  if (misconception === '') return because;
  const belief = `${questionText.behind} ${asSentence(misconception)}`;
  return because === '' ? belief : `${belief} ${questionText.inFact} ${because}`;
}
