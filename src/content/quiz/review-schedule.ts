/**
 * Which questions are due to be asked again: what was learnt lasts when it is asked for later, in another guise. An item
 * is met with the end of a lesson that names it, comes back two lessons later, and once more where most people get it
 * wrong. A wrong answer brings it back after one lesson, and does not count.
 */
import type { Lesson } from '../lessons/types.ts';
import type { MultipleChoiceQuestion } from '../../formats/multiple-choice.ts';
import type { QuizItem } from './types.ts';

/** A quiz item in the guise in which it is due. */
export interface DueQuizItem {
  readonly item: QuizItem;
  /** From 0. */
  readonly form: number;
  readonly asked: MultipleChoiceQuestion;
}

/** "q07/2": the item and its form, from 1. */
export const quizVariantKey = (item: string, form: number): string => `${item}/${form + 1}`;

interface AnswerHistory {
  /** Ids of lessons that were gone through to their end. */
  readonly done: readonly string[];
  /** In the order in which they were given; `question` is "lesson/step" or as `quizVariantKey` has it. */
  readonly answers: readonly { readonly question: string; readonly right: boolean }[];
}

const LESSONS_BETWEEN = 2;
const LESSONS_AFTER_WRONG = 1;

export function dueQuizItems(
  items: readonly QuizItem[],
  lessons: readonly Lesson[],
  known: AnswerHistory,
): readonly DueQuizItem[] {
  const met = new Set(lessons.filter(({ id }) => known.done.includes(id)).flatMap(({ quiz }) => quiz));
  return items.flatMap((item) => (met.has(item.id) ? dueVariant(item, known) : []));
}

function dueVariant(item: QuizItem, { done, answers }: AnswerHistory): readonly DueQuizItem[] {
  const mine = answers.filter(({ question }) => subject(question) === item.id);
  if (mine.filter(({ right }) => right).length >= (item.hard ? 3 : 2)) return [];
  const form = mine.length % item.variants.length;
  const asked: readonly DueQuizItem[] = [{ item, form, asked: item.variants[form]! }];
  const last = mine.at(-1);
  if (last === undefined) return asked;
  const since = answers.slice(answers.lastIndexOf(last) + 1).map(({ question }) => subject(question));
  const lessonsSince = done.filter((id) => since.includes(id)).length;
  return lessonsSince >= (last.right ? LESSONS_BETWEEN : LESSONS_AFTER_WRONG) ? asked : [];
}

const subject = (question: string): string => question.split('/')[0]!;
