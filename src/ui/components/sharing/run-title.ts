import { formatCount } from '../../../narration/index.ts';
import type { State } from '../../store/index.ts';

/** What the run that is shown is called: as the scenario that it began as, else after its cluster. */
export const runTitle = ({ scenario, size }: Pick<State, 'scenario' | 'size'>): string =>
  scenario?.title || clusterTitle(size);

export const clusterTitle = (servers: number): string =>
  `Raft: ${formatCount(servers)} ${servers === 1 ? 'server' : 'servers'}`;
