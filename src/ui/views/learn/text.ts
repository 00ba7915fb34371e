import { pluralize } from '../../../narration/index.ts';

export const learnText = {
  title: 'Learn',
  documentTitle: (topic: string | undefined) => (topic === undefined ? 'Learn' : `Learn: ${topic}`),
  loading: 'Loading lessons…',
  failed: 'The lessons could not be loaded. Check your connection and try again.',

  topics: 'Topics',
  lessonsDone: (done: number, total: number) => `${done} of ${pluralize(total, 'lesson', 'lessons')} done`,
  doneFraction: (done: number, total: number) => `${done}/${total}`,
  topicPosition: (position: number, total: number) => `Topic ${position} of ${total}`,
  allTopics: 'All topics',
  tour: '2-minute tour',

  lessons: 'Guided lessons',
  lessonsHint: 'Predict what happens next, then see why.',
  doneCount: (done: number, total: number) => `${done} of ${total} done`,
  lessonFacts: (number: number, minutes: number) => `Lesson ${number} · ${minutes} min`,
  step: (step: number, total: number) => `Step ${step} of ${total}`,
  start: 'Start',
  continue: 'Continue',
  done: 'Done',

  scenarios: 'Scenarios to explore',
  scenariosHint: 'Open a prepared run in the Playground and change anything.',
  variants: (count: number) => pluralize(count, 'variant', 'variants'),
  variantsOf: (count: number, title: string) => `${pluralize(count, 'variant', 'variants')} of ${title}`,

  quiz: (topic: string) => `Quiz: ${topic}`,
  quizHint: 'Check your understanding. Every answer links to a run that demonstrates it.',
  startQuiz: 'Start quiz',

  saved: {
    title: 'Saved scenarios',
    sentence: 'Scenarios that you save from a run or in the editor are stored in this browser.',
    empty: 'You have no saved scenarios yet.',
    emptyHint: 'To save the current run, open Share and choose Save as scenario.',
    openFile: 'Open a file',
    newScenario: 'New scenario',
    /** The file name that the editor reports when it opens the template. */
    newScenarioFileName: 'Untitled scenario',
    editor: 'Open the editor',
    random: 'Play a random scenario',
    dropHint: 'You can also drop a scenario file or a client history anywhere on the page.',
    edit: 'Edit',
    editNamed: (name: string) => `Edit ${name}`,
    startNamed: (name: string) => `Start ${name}`,
    invalid: (line: number, problem: string) =>
      `This scenario is not valid. ${line > 0 ? `Line ${line}: ` : ''}${problem}`,
  },
} as const;
