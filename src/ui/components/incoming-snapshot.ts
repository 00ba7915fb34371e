/** What arrives of a snapshot. */
import type { ServerId } from '../../raft/core/types.ts';
import type { State } from '../store/index.ts';

export interface IncomingSnapshot {
  readonly from: ServerId;
  /** The snapshot covers all entries up to here. */
  readonly last: number;
  /** The parts that are there, of all. */
  readonly parts: number;
  readonly of: number;
}

/** The snapshot that a leader sends to server `id` and that is not installed yet; null for none. */
export function findIncomingSnapshot({ servers }: Pick<State, 'servers'>, id: ServerId): IncomingSnapshot | null {
  const { receiving = null, commitIndex = 0 } = servers[id] ?? {};
  const [newest] = servers
    .flatMap((leader) => (leader?.sending ?? []).map((sending) => ({ ...sending, leader })))
    .filter(({ to, last }) => to === id && last > commitIndex)
    .sort((a, b) => b.leader.currentTerm - a.leader.currentTerm);
  if (newest === undefined) return null;
  const { leader, last, of, size } = newest;
  return { from: leader.id, last, parts: receiving?.last === last ? Math.ceil(receiving.size / size) : 0, of };
}
