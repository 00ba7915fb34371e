/** Describes a lesson's current question for a poll. */
import { pollChoicesFor, pollQuestionText } from '../../../../content/lessons/poll-choices.ts';
import { optionText } from '../../../../formats/multiple-choice.ts';
import type { OpenLesson } from '../../lessons/state.ts';
import type { AskedQuestion } from './record.ts';

/** The key uses the options for a fixed cluster size, because the cluster may change before the answer's slide. */
const KEY_SERVER_COUNT = 5;

/** Returns null unless the lesson shows a question that has options, its outcome or its answer. */
export function askedQuestionOf(
  { lesson, position }: Pick<OpenLesson, 'lesson' | 'position'>,
  serverCount: number,
): AskedQuestion | null {
  const { id, question } = lesson.steps[position.step]!;
  if (question === undefined || !['asking', 'watching', 'explaining'].includes(position.phase)) return null;
  const optionsFor = (servers: number) =>
    pollChoicesFor(question.prompt, servers).map((choice) => ({
      text: optionText(choice),
      isCorrect: choice.right === true,
    }));
  const [options, text] = [optionsFor(serverCount), pollQuestionText(question)];
  if (options.length === 0) return null;
  return {
    key: JSON.stringify([lesson.title, id, text, optionsFor(KEY_SERVER_COUNT)]),
    title: lesson.title,
    text,
    options,
  };
}
