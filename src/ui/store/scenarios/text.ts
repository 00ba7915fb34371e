/** What is said of scenarios that are opened. */
export const scenarioText = {
  notThere: (name: string) => `There is no scenario “${name}” in the library. The present run goes on.`,
  refused: (problem: string) => `This scenario cannot be opened: ${problem} The present run goes on.`,
  surprise: (seed: number) => `Surprise ${seed}`,
  surprised: (servers: number, faults: number) =>
    `Surprise: ${servers} servers, ${faults || 'no'} ${faults === 1 ? 'fault' : 'faults'} to come.`,
  another: 'Another',
  mine: 'My run',
  removed: { note: 'The note is removed.', question: 'The question is removed.' },
  elsewhere: 'What you wrote for another future is not in this one.',
  restore: 'Restore',
  noQuestion: 'Write the question.',
  fewAnswers: 'It needs at least two answers.',
  noneRight: 'Mark the right answer.',
  noWorker: 'The simulation does not run. Restart it first.',
} as const;
