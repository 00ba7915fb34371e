import { pluralize } from '../../../narration/index.ts';

const lessons = (n: number) => pluralize(n, 'lesson', 'lessons');

export const lessonCatalogText = {
  title: 'Lessons',
  subtitle: (total: number, topicCount: number) =>
    `${lessons(total)} in ${pluralize(topicCount, 'topic', 'topics')}. Predict what happens, watch the simulation, and learn why.`,
  loading: 'Loading lessons…',
  failed: 'The lessons could not be loaded. Check your connection and try again.',
  scenarios: 'Scenarios',
  quiz: 'Quiz',

  sidebar: 'Topics and lesson plans',
  topics: 'Topics',
  plans: 'Lesson plans',
  completedFraction: (done: number, total: number) => `${done} / ${total}`,
  topicLabel: (title: string, done: number, total: number) => `${title}, ${done} of ${lessons(total)} completed`,
  topicResultsLabel: (title: string, hits: number) => `${title}, ${pluralize(hits, 'result', 'results')}`,
  resultCount: (n: number) => pluralize(n, 'result', 'results'),
  planLabel: (title: string, minutes: number) => `${title}, ${pluralize(minutes, 'minute', 'minutes')}`,
  game: 'Break it (game)',
  experiment: 'Experiment',

  continue: (number: number, step: number) => `Continue lesson ${number}, step ${step}`,
  begin: 'Start lesson 1',
  next: (number: number) => `Start lesson ${number}`,
  allDone: (n: number) => (n === 1 ? 'You have completed the lesson.' : `You have completed all ${n} lessons.`),
  continueDescription: 'Pick up where you left off.',
  beginDescription: 'Start here if you are new to Raft.',
  nextDescription: 'This is the next lesson that you have not completed.',
  allDoneDescription: 'Take the quiz to review what you have learned.',

  /** `minutes` is the duration of the whole plan, and `lessonMinutes` is the total duration of its lessons. */
  planSummary: (n: number, minutes: number, lessonMinutes: number) =>
    lessonMinutes < minutes
      ? `${lessons(n)}: ${lessonMinutes} min, plus ${minutes - lessonMinutes} min for polls and discussion`
      : `${lessons(n)}, ${pluralize(minutes, 'minute', 'minutes')}`,
  startPlan: 'Start lesson plan',
  continuePlan: (number: number) => `Continue with lesson ${number}`,
  restartPlan: 'Restart lesson plan',
  presentPlan: 'Present lesson plan',

  number: (number: number) => `Lesson ${number}`,
  completed: 'Completed',
  notStarted: 'Not started',
  onStep: (step: number, total: number) => `On step ${step} of ${total}`,
  completedAndOnStep: (step: number, total: number) => `Completed, now on step ${step} of ${total}`,

  details: 'Lesson details',
  backToList: 'All lessons',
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
  startOver: 'Start over',
  present: 'Present',
  link: 'Link to this lesson',

  noMatches: (text: string) => `No lessons match “${text}”. Try “vote”, “log” or “5.4.2”.`,
  showAll: 'Show all',
} as const;
