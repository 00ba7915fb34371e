/** Every word about the scenario that runs. */
import { pluralize } from '../../../narration/index.ts';
import { questionText } from '../../components/question/text.ts';

export const scenarioStripText = {
  region: 'Scenario',
  facts: (number: number, servers: number) =>
    [number > 0 ? `Scenario ${number}` : '', pluralize(servers, 'server', 'servers')].filter(Boolean).join(' · '),
  /** "3 of 9": which of the steps that say something is told. */
  count: (at: number, of: number) => `${Math.max(0, at)} of ${of}`,
  countName: (at: number, of: number) => (at === 0 ? `Before the first of ${of} steps` : `Step ${at} of ${of}`),
  notYet: (of: number) => `${pluralize(of, 'step', 'steps')} to come.`,
  /** Before a note where another rule holds than the one it was written for. */
  replayed: 'The same acts, another rule. In the scenario:',
  left: 'You went your own way here.',
  previous: 'Previous step',
  next: 'Next step',
  back: 'Back to the scenario',
  show: 'Show the answer',
  hide: 'Hide the answer',
  options: 'Options',
  letter: questionText.letter,
  answers: 'Answers',
  right: 'Right',
  wrong: 'Wrong',
} as const;
