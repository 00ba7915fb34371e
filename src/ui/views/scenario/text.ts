import { pluralize } from '../../../narration/index.ts';

export const scenarioPanelText = {
  region: 'Scenario',
  /** The position among the steps that have a note or a question. Step 0 is the time before the first step. */
  stepCounter: (stepNumber: number, total: number) =>
    stepNumber === 0 ? `Before step 1 of ${total}` : `Step ${stepNumber} of ${total}`,
  beforeFirstStep: (total: number) =>
    `This scenario has ${pluralize(total, 'step', 'steps')}. Press Play, or go to the next step.`,
  /** Precedes a note when the run is replayed with different rules than the note was written for. */
  replayNotice: 'You are replaying this scenario with different rules. Original note:',
  branchedOff: 'You have branched off from the scenario.',
  previous: 'Previous step',
  next: 'Next step',
  back: 'Back to the scenario',

  showPicture: 'Show only what this step is about',

  show: 'Show answer',
  hide: 'Hide answer',
  incorrect: 'Incorrect',
  continue: 'Continue',

  about: 'About this scenario',
  goal: 'Goal:',
  tasks: 'Things to try:',
  rules: 'Rules:',
  paperSections: 'Read more:',
} as const;
