import { formatCount } from '../../../narration/index.ts';
import type { State } from '../../store/index.ts';

/** Returns the title of the run's scenario, or a title based on the cluster size if the run has no scenario. */
export const runTitle = ({ scenario, size }: Pick<State, 'scenario' | 'size'>): string =>
  scenario?.title || clusterTitle(size);

export const clusterTitle = (servers: number): string =>
  `Raft: ${formatCount(servers)} ${servers === 1 ? 'server' : 'servers'}`;
