/** Which questions there are to choose from, how they were answered so far, and which one comes next. */
import { quizVariantKey } from '../../../content/quiz/review-schedule.ts';
import type { QuizItem } from '../../../content/quiz/types.ts';
import type { DueQuizItem, GivenAnswer, LessonProgress, Syllabus } from '../../store/index.ts';
import { quizText } from './text.ts';

export interface QuizSection {
  readonly id: string;
  readonly title: string;
  readonly asked: readonly DueQuizItem[];
}

/** Where a question stands: in which section, and which of its questions, from 0. */
export interface QuizPosition {
  readonly section: string;
  readonly at: number;
}

export const DUE_SECTION_ID = 'due';
const OTHER = 'other';

/** What is due, if anything is, then all questions by topic: nobody has to earn them. */
export function quizSections({ parts, lessons, quiz }: Syllabus, due: readonly DueQuizItem[]): readonly QuizSection[] {
  const partOf = ({ id }: QuizItem): string => lessons.find((lesson) => lesson.quiz.includes(id))?.part ?? OTHER;
  const topics = [...parts, { id: OTHER, title: quizText.other }].map(({ id, title }) => ({
    id,
    title,
    asked: variantsOf(quiz.filter((item) => partOf(item) === id)),
  }));
  return [{ id: DUE_SECTION_ID, title: quizText.due, asked: due }, ...topics].filter(({ asked }) => asked.length > 0);
}

/** Each guise is a question of its own; those of one item stand far from each other. */
function variantsOf(items: readonly QuizItem[]): readonly DueQuizItem[] {
  const all = items.flatMap((item) => item.variants.map((asked, form): DueQuizItem => ({ item, form, asked })));
  return all.sort((a, b) => a.form - b.form);
}

/** Of a question in this guise, from 0 on. */
export function positionOfQuestion(sections: readonly QuizSection[], item: string, form: number): QuizPosition | null {
  const is = (one: DueQuizItem) => one.item.id === item && one.form === form;
  const section = sections.find(({ id, asked }) => id !== DUE_SECTION_ID && asked.some(is));
  return section ? { section: section.id, at: section.asked.findIndex(is) } : null;
}

/** In the order in which they are offered. */
const OFFERS = ['new', 'wrong', 'topic', 'again'] as const;

export interface NextQuizQuestion extends QuizPosition {
  /** Not answered yet; not right the last time; the first of another topic; all were right, and they begin again. */
  readonly how: (typeof OFFERS)[number];
}

/** After this one there always is another. `at` -1: the first of its section. */
export function nextQuestionAfter(
  sections: readonly QuizSection[],
  { section, at }: QuizPosition,
  { answers }: LessonProgress,
): NextQuizQuestion {
  const due = sections.find(({ id }) => id === DUE_SECTION_ID);
  if (section === DUE_SECTION_ID && due && at + 1 < due.asked.length) return { section, at: at + 1, how: 'new' };
  const topics = sections.filter(({ id }) => id !== DUE_SECTION_ID);
  const here = topics.findIndex(({ id }) => id === section);
  const others = [...topics.slice(here + 1), ...topics.slice(0, Math.max(0, here))];
  const offered = (topic: QuizSection) =>
    topic.asked.map((question, i) => {
      const last = answers.findLastIndex(isTo(question));
      const unseen = topic.id === section ? 'new' : 'topic';
      const how: NextQuizQuestion['how'] = last < 0 ? unseen : answers[last]!.right ? 'again' : 'wrong';
      return { section: topic.id, at: i, how, last };
    });
  const own = here < 0 ? [] : offered(topics[here]!);
  const all = [...own.slice(at + 1), ...own.slice(0, Math.max(0, at)), ...others.flatMap(offered)];
  // Of those that were answered, the one that was answered longest ago.
  all.sort((a, b) => OFFERS.indexOf(a.how) - OFFERS.indexOf(b.how) || a.last - b.last);
  return all[0]!;
}

/** Where a section begins for whoever comes to it: with what is new there, then with what was not right. */
export const firstQuestionOf = (section: QuizSection, progress: LessonProgress): QuizPosition =>
  nextQuestionAfter([section], { section: section.id, at: -1 }, progress);

export interface AnswerTally {
  readonly right: number;
  readonly of: number;
}

/** An answer's question is "q07/2" for the second form of an item, else "lesson/step". */
const isTo =
  ({ item, form }: DueQuizItem) =>
  ({ question }: GivenAnswer): boolean =>
    question === quizVariantKey(item.id, form);

const count = (answers: readonly GivenAnswer[]): AnswerTally => ({
  right: answers.filter(({ right }) => right).length,
  of: answers.length,
});

export const tallyForQuestion = (question: DueQuizItem, { answers }: LessonProgress): AnswerTally =>
  count(answers.filter(isTo(question)));

export function tallyAnswers(
  items: readonly string[],
  { answers }: LessonProgress,
): { readonly quiz: AnswerTally; readonly lessons: AnswerTally } {
  const isQuiz = ({ question }: GivenAnswer) => items.includes(question.split('/')[0]!);
  return {
    quiz: count(answers.filter(isQuiz)),
    lessons: count(answers.filter((answer) => !isQuiz(answer))),
  };
}
