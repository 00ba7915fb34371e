import { pluralize } from '../../../narration/index.ts';

const lessons = (n: number) => pluralize(n, 'lesson', 'lessons');

export const lessonCatalogText = {
  title: 'Lessons',
  sentence: (total: number, parts: number) =>
    `${lessons(total)} in ${pluralize(parts, 'topic', 'topics')}. Predict what happens, watch the simulation, and learn why.`,
  loading: 'Loading lessons…',
  failed: 'The lessons could not be loaded. Check your connection and try again.',
  scenarios: 'Scenarios',
  quiz: 'Quiz',

  sidebar: 'Topics and lesson plans',
  parts: 'Topics',
  plans: 'Lesson plans',
  doneOf: (done: number, total: number) => `${done} / ${total}`,
  partName: (title: string, done: number, total: number) => `${title}, ${done} of ${lessons(total)} completed`,
  partHits: (title: string, hits: number) => `${title}, ${pluralize(hits, 'result', 'results')}`,
  hits: (n: number) => pluralize(n, 'result', 'results'),
  planName: (title: string, minutes: number) => `${title}, ${pluralize(minutes, 'minute', 'minutes')}`,
  game: 'Break it (game)',
  experiment: 'Experiment',

  continue: (number: number, step: number) => `Continue lesson ${number}, step ${step}`,
  begin: 'Start lesson 1',
  next: (number: number) => `Start lesson ${number}`,
  allDone: (n: number) => (n === 1 ? 'You have completed the lesson.' : `You have completed all ${n} lessons.`),
  continueWhy: 'Pick up where you left off.',
  beginWhy: 'Start here if you are new to Raft.',
  nextWhy: 'This is the next lesson that you have not completed.',
  allDoneWhy: 'Take the quiz to review what you have learned.',

  /** `minutes` is the duration of the whole plan, and `lessonMinutes` is the total duration of its lessons. */
  planSummary: (n: number, minutes: number, lessonMinutes: number) =>
    lessonMinutes < minutes
      ? `${lessons(n)}: ${lessonMinutes} min, plus ${minutes - lessonMinutes} min for polls and discussion`
      : `${lessons(n)}, ${pluralize(minutes, 'minute', 'minutes')}`,
  startPlan: 'Start lesson plan',
  continuePlan: (number: number) => `Continue with lesson ${number}`,
  planDone: 'Restart lesson plan',
  presentPlan: 'Present lesson plan',

  number: (number: number) => `Lesson ${number}`,
  isDone: 'Completed',
  isNew: 'Not started',
  at: (step: number, total: number) => `On step ${step} of ${total}`,
  doneAt: (step: number, total: number) => `Completed, now on step ${step} of ${total}`,

  details: 'Lesson details',
  toList: 'All lessons',
  facts: (minutes: number, sections: readonly string[], topic: string) =>
    [pluralize(minutes, 'minute', 'minutes'), sections.join(', '), topic].filter(Boolean).join(' · '),
  goal: 'Goal',
  contents: 'In this lesson',
  counts: (steps: number, predictions: number, tasks: number) =>
    [
      pluralize(steps, 'step', 'steps'),
      predictions > 0 && pluralize(predictions, 'prediction', 'predictions'),
      tasks > 0 && pluralize(tasks, 'task', 'tasks'),
    ]
      .filter(Boolean)
      .join(', '),
  predict: 'Predict:',
  task: 'Task:',
  start: 'Start',
  continueAt: (step: number) => `Continue from step ${step}`,
  again: 'Start over',
  present: 'Present',
  link: 'Link to this lesson',

  nothing: (text: string) => `No lessons match “${text}”. Try “vote”, “log” or “5.4.2”.`,
  showAll: 'Show all',
} as const;
