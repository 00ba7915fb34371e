import { pluralize } from '../../../narration/index.ts';

function scenarios(n: number): string {
  return pluralize(n, 'scenario', 'scenarios');
}

export const libraryText = {
  title: 'Scenarios',
  lessons: 'Lessons',
  subtitle: (cards: number, topicCount: number) =>
    `${scenarios(cards)} in ${pluralize(topicCount, 'topic', 'topics')}. Watch one play out, or step in and change what happens.`,
  loading: 'Loading scenarios…',
  failed: 'The scenarios could not be loaded. Check your connection and try again.',

  sidebar: 'Topics and filters',
  topics: 'Topics',
  topicLabel: (title: string, count: number, searching: boolean) =>
    `${title}, ${searching ? pluralize(count, 'result', 'results') : scenarios(count)}`,
  myScenarios: 'My scenarios',
  saved: 'Saved scenarios',
  scenarios,
  nothingSaved:
    'You have no saved scenarios yet. Scenarios that you save from a run or in the editor are stored on this device and listed here.',
  edit: 'Edit',
  editNamed: (name: string) => `Edit ${name}`,
  startNamed: (name: string) => `Start ${name}`,
  notAScenario: (line: number, problem: string) =>
    `This scenario is not valid. ${line > 0 ? `Line ${line}: ` : ''}${problem}`,
  servers: 'Servers',
  serversName: (n: number) => pluralize(n, 'server', 'servers'),
  time: 'Length',
  atMost: (minutes: number) => `Up to ${minutes} min`,
  atMostName: (minutes: number) => `Up to ${minutes} minutes`,
  openFile: 'Open a file',
  newScenario: 'New scenario',
  /** The file name that the editor reports when it opens the template. */
  newScenarioFileName: 'Untitled scenario',
  modelChecker: 'Can this happen?',
  surprise: 'Surprise me',

  inOrder: (n: number) => `${scenarios(n)}, in teaching order`,
  resultCount: (n: number) => pluralize(n, 'result', 'results'),
  noMatches: (text: string) => `No scenarios match “${text}”. Try “vote”, “snapshot” or “5.4.2”.`,
  noFilterMatches: 'No scenarios match these filters.',
  showAll: 'Show all',
  completed: 'completed',

  details: 'Scenario details',
  backToList: 'All scenarios',
  facts: (servers: number, minutes: number, sections: readonly string[], position: string) =>
    [pluralize(servers, 'server', 'servers'), pluralize(minutes, 'minute', 'minutes'), sections.join(', '), position]
      .filter(Boolean)
      .join(' · '),
  positionInTopic: (topic: string, number: number) => `${topic}, scenario ${number}`,
  goal: 'Goal',
  tasks: 'Things to try',
  rules: 'Rules',
  start: 'Start',
  startPaused: 'Start paused',
  link: 'Link to this scenario',
} as const;
