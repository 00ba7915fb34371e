/** The words of a run's picture. */
import { entryState } from '../../../geometry/logs/cells.ts';
import type { RunDiagramServer } from '../../../store/model-checker/index.ts';

const ROLES = { follower: 'follower', preCandidate: 'pre-candidate', candidate: 'candidate', leader: 'leader' };
const STATES = {
  committed: 'committed',
  removed: 'will be removed',
  majority: 'on a majority',
  open: 'not on a majority',
};

export const runPictureText = {
  server: ({ status, role, term }: RunDiagramServer) => `${status === 'up' ? ROLES[role] : status}, term ${term}`,
  log: ({ id, entries }: RunDiagramServer) =>
    `Log of S${id}: ${entries.map((entry) => `entry ${entry.index} of term ${entry.term}, ${STATES[entryState(entry)]}`).join('; ') || 'no entry to show'}`,
  steps: 'Steps of the run',
  after: (step: number) => (step === 0 ? 'At the start' : `After step ${step}`),
  step: (step: number, decides: boolean) => `Step ${step}${decides ? ' decides' : ''}`,
  par: 'par',
  noStep: 'Nothing has happened yet. Each step that you choose is drawn above, and its rule is told here.',
  /** In a narrow column a number stays with its word. */
  caption: (says: string) => says.replaceAll(/ (?=\d)/g, '\u00a0'),
  leavesLesson: 'Playing it leaves the lesson. The browser’s Back returns to it.',
  decides: 'decides',
  earlier: 'Step before',
  later: 'Next step',
  play: 'Play it',
  present: 'Present',
  copy: 'Copy link',
  copied: 'Copied',
  link: 'Link to this run',
  local: 'This link works on this device only. Play the run and press S to save it as a file.',
} as const;
