/** Notices and errors about opening and editing scenarios. */
export const scenarioText = {
  notFound: (name: string) => `The library has no scenario named “${name}”. Your current run has not changed.`,
  cannotOpen: (problem: string) => `This scenario cannot be opened. ${problem} Your current run has not changed.`,
  removed: { note: 'The caption was removed.', question: 'The question was removed.' },
  notesOnOtherBranch: 'The notes and questions that you wrote on another branch do not apply to this branch.',
  restore: 'Restore',
  notAScenario: (problem: string) => `It doesn’t fit in a scenario file. ${problem}`,
  tooLongForSlides: 'It is too long, so it opens in the Playground.',
  tooLongToReplay: 'It is too long to be replayed up to its last caption.',
  anotherEnding: (sharedSlideCount: number) =>
    `Another ending, ${sharedSlideCount === 0 ? 'from the start' : `after slide ${sharedSlideCount}`}`,
  noWorker: 'The simulation has stopped. Restart it and try again.',
} as const;
