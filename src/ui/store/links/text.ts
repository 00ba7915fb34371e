/** The notices that appear when a link is opened. */
import { formatClock } from '../../../narration/index.ts';
import type { Micros } from '../../../sim/index.ts';

/** "2.6": without trailing zeros. */
const seconds = (at: Micros): string => formatClock(at).replace(/\.?0+$/, '');

export const linkText = {
  shared: (title: string, steps: number, at: Micros) =>
    `${title === '' ? 'Shared run' : `Shared run “${title}”`}${steps === 0 ? '' : ` with ${steps} ${steps === 1 ? 'action' : 'actions'}`}, paused at ${seconds(at)} s.`,
  scenario: (title: string, at: Micros) =>
    at === 0 ? `“${title}” is paused at the start.` : `“${title}” is paused at ${seconds(at)} s.`,
  beyondEnd: (title: string, end: Micros, asked: Micros) =>
    `“${title}” is paused at its end (${seconds(end)} s), because the time in the link (${seconds(asked)} s) is past the end.`,
  fewerEvents: (title: string, at: Micros, taken: number, asked: number) =>
    `“${title}” is paused at ${seconds(at)} s. The link points to event ${asked} at that time, but ${taken === 0 ? 'no events occur' : taken === 1 ? 'only 1 event occurs' : `only ${taken} events occur`} then.`,
  otherVersion: (theirs: number, ours: number) =>
    `The link was created with simulator version ${theirs}, but this is version ${ours}, so the run may play differently.`,
  noScenario: (name: string, near: string | undefined) =>
    `There is no built-in scenario named “${name}”.${near === undefined ? '' : ` Did you mean “${near}”?`}`,
  notARun: (problem: string) => `This link cannot be opened. ${problem}`,
  showsDefault: (problem: string) => `${problem} The default run is shown instead.`,
  changesNothing: (problem: string) => `${problem} Your current run is unchanged.`,
  copy: 'Copy link',
  copied: 'Link copied.',
  copyRefused: 'The browser blocked access to the clipboard. Copy the link from the address bar instead.',
} as const;
