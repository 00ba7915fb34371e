/** Every word of the page of questions. */
import { pluralize } from '../../../narration/index.ts';

const questions = (n: number) => pluralize(n, 'question', 'questions');

export const quizText = {
  title: 'Check yourself',
  sentence: 'Choose a question, answer it, and read why.',
  loading: 'Opening the questions…',
  failed: 'The questions did not load. Look at the connection, then try again.',
  lessons: 'Lessons',

  shelf: 'Questions',
  now: 'Now',
  due: 'Due now',
  topics: 'By topic',
  other: 'Other',
  sectionName: (title: string, n: number) => `${title}, ${questions(n)}`,
  all: 'All questions',

  place: (n: number, of: number) => `Question ${n} of ${of}`,
  lockIn: 'Lock in',
  chooseFirst: 'Choose an answer first.',
  thenLock: 'Lock it in to see whether it is right.',
  /** By what comes next, with the topic that it belongs to. */
  next: {
    new: () => 'Next question',
    wrong: () => 'Repeat one you got wrong',
    topic: (topic: string) => `On to ${topic}`,
    again: () => 'All were right: once more',
  },
  previous: 'Previous',
  itWas: 'It is',
  proof: 'Show the run that proves it',
  /** Beside what there is to see: short, so that it covers no server. */
  wayBack: 'Back',
  rule: (id: string, section: string) => `${id} · ${section}:`,
  closeRule: 'Close the rule',
  dueDone: 'That is all for now. What you answered comes back some lessons later, in other words.',

  results: 'What you answered',
  list: 'Questions here',
  notYet: 'Not answered yet',
  times: (right: number, of: number) =>
    of === 1 ? (right === 1 ? 'Answered once, right' : 'Answered once, not right') : `Right ${right} of ${of} times`,
  predictions: (right: number, of: number) =>
    of === 0 ? 'No predictions in lessons yet.' : `Predictions in lessons: ${right} of ${of} right.`,
  answered: (right: number, of: number) =>
    of === 0 ? 'No questions answered yet.' : `Questions: ${right} of ${of} right.`,
  kept: 'Kept on this device alone.',
  export: 'Export as CSV',
  fileName: 'raftarium-results.csv',
  erase: 'Erase …',
  eraseWhat: (lessons: number, answers: number) =>
    `This erases ${pluralize(answers, 'answer', 'answers')} and how far you came in ${pluralize(lessons, 'lesson', 'lessons')}. It cannot be undone.`,
  eraseNow: 'Erase it all',
  keep: 'Keep it',
} as const;
