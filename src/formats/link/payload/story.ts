/** What is told in a shared run, as lists by position: steps count events and time from the step before. */
import type { ScenarioAnswer } from '../../scenario/types.ts';
import { type Moment, parseMoment } from '../../../history/index.ts';
import { InvalidLinkError } from './errors.ts';
import type { SharedRun, SharedStep } from '../types.ts';
import { isList, requireInteger } from './values.ts';
import { linkMessages } from '../messages.ts';

type Story = NonNullable<SharedRun['story']>;

const START: Moment = { events: 0, now: 0 };

/** [events, time, note, question, 1 where the end decides it, answers]; an answer that is not told to be right is its text. */
export function encodeStory(story: Story): unknown {
  if (typeof story === 'string') return story;
  return story.map(({ moment, note, question }, i) => {
    const before = story[i - 1]?.moment ?? START;
    const place = [moment.events - before.events, moment.now - before.now];
    if (question === null) return [...place, note];
    return [...place, note, question.text, question.until === 'end' ? 1 : 0, ...question.answers.map(toAnswer)];
  });
}

const toAnswer = ({ text, right, because }: ScenarioAnswer) =>
  right || because !== '' ? [text, right ? 1 : 0, because] : text;

/** Throws `InvalidLinkError`. */
export function decodeStory(raw: unknown): Story {
  if (typeof raw === 'string') return raw;
  if (!isList(raw)) throw new InvalidLinkError(linkMessages.listExpected);
  const steps: SharedStep[] = [];
  for (const step of raw) steps.push(fromStep(step, steps.at(-1)?.moment ?? START));
  return steps;
}

function fromStep(raw: unknown, before: Moment): SharedStep {
  if (!isList(raw)) throw new InvalidLinkError(linkMessages.listExpected);
  const [events, time, note, ask, until, ...answers] = raw;
  const moment = parseMoment({
    events: before.events + requireInteger(events),
    now: before.now + requireInteger(time),
  });
  if (moment === null) throw new InvalidLinkError(linkMessages.noSuchMoment);
  if (ask === undefined) return { moment, note: text(note), question: null };
  if (answers.length < 2) throw new InvalidLinkError(linkMessages.answersMissing);
  const question = { text: text(ask), answers: answers.map(fromAnswer), until: until === 1 ? 'end' : '' } as const;
  return { moment, note: text(note), question };
}

function fromAnswer(raw: unknown): ScenarioAnswer {
  const [answer, right, because] = isList(raw) ? raw : [raw, 0, ''];
  return { text: text(answer), right: right === 1, because: text(because) };
}

function text(value: unknown): string {
  if (typeof value !== 'string') throw new InvalidLinkError(linkMessages.textExpected);
  return value;
}
