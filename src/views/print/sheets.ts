/** What stands on which sheet: students are told and asked, and only the teacher's sheet says what is right and why. */
import type { Lesson, LessonStep, Prompt, Question, Wrong } from '../../lessons/types.ts';
import { formatClock } from '../../narration/numbers.ts';
import type { OpenScenario } from '../../store/index.ts';
import { optionText } from '../../lessons/choices.ts';
import { rightText } from '../../components/question/answers.ts';
import { words as asking } from '../../components/question/words.ts';
import { unspelt } from '../../components/text/Prose.tsx';
import { words } from './words.ts';

export interface Step {
  /** '' in a lesson, which has no times. */
  readonly time: string;
  readonly note: string;
  readonly question: Asked | null;
}

export interface Asked {
  readonly text: string;
  /** Empty where the answer is written down. */
  readonly options: readonly string[];
  readonly answers: readonly Judged[];
}

interface Judged {
  readonly text: string;
  readonly right: boolean;
  readonly because: string;
}

/** Nothing in it says what is right. */
export interface ForStudents {
  /** Up to the first question: what comes after it would answer it. */
  readonly told: readonly Pick<Step, 'time' | 'note'>[];
  readonly asked: readonly Pick<Asked, 'text' | 'options'>[];
}

export function forStudents(steps: readonly Step[]): ForStudents {
  const first = steps.findIndex(({ question }) => question !== null);
  const seen = first === -1 ? steps : steps.slice(0, first + 1);
  return {
    told: seen.filter(({ note }) => note !== '').map(({ time, note }) => ({ time, note })),
    asked: steps.flatMap(({ question }) => (question ? [{ text: question.text, options: question.options }] : [])),
  };
}

export function stepsOfStory(story: OpenScenario['story']): readonly Step[] {
  return story.map(({ moment, note, question }) => ({
    time: words.at(formatClock(moment.now)),
    note,
    question: question && { ...question, options: question.answers.map(({ text }) => text) },
  }));
}

export const stepsOfLesson = ({ steps }: Pick<Lesson, 'steps'>): readonly Step[] => steps.map(stepOfLesson);

function stepOfLesson({ text, task, question }: LessonStep): Step {
  return {
    time: '',
    note: unspelt([text, task?.does].filter(Boolean).join(' ')),
    question: question ? askedOnPaper(question) : null,
  };
}

function askedOnPaper({ ask, prompt, because }: Question): Asked {
  const answers = answersOf(prompt, because).map((answer) => ({
    ...answer,
    text: unspelt(answer.text),
    because: unspelt(answer.because),
  }));
  return {
    // Nothing can be clicked on paper.
    text: unspelt(ask).replaceAll(/\bClick\b/g, 'Name'),
    options: prompt.kind === 'choice' ? answers.map(({ text }) => text) : [],
    answers,
  };
}

function answersOf(prompt: Prompt, because: string): readonly Judged[] {
  if (prompt.kind === 'choice')
    return prompt.options.map(({ wrong, ...option }) => ({
      text: optionText(option),
      ...(wrong === null ? { right: true, because } : mistaken(wrong)),
    }));
  const foreseen = 'wrong' in prompt ? (prompt.wrong ?? []) : [];
  return [
    { text: rightText(prompt), right: true, because },
    ...foreseen.map(({ answer, ...wrong }) => ({ text: textOf(prompt, answer), ...mistaken(wrong) })),
    { text: words.otherwise, ...mistaken(prompt.otherwise) },
  ];
}

const mistaken = ({ misconception, because }: Wrong) => ({
  right: false,
  because: [misconception && `${asking.behind} ${misconception}`, because].filter(Boolean).join(' '),
});

function textOf(prompt: Prompt, answer: string | number | readonly number[]): string {
  if (prompt.kind === 'server') return asking.servers([answer].flat().map(Number));
  return prompt.kind === 'number' ? asking.amount(Number(answer), prompt.unit) : String(answer);
}
