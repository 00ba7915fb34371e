/** Whether an entry from the starting logs is safe: no future leader can overwrite it. */
import { entryAt, lastIndex, type Log } from '../../raft/log.ts';
import type { Index, Term } from '../../raft/types.ts';
import { type Holder, problemsIn, startingLogs } from '../logs/possible.ts';
import { successorsAmong } from '../logs/successors.ts';
import type { Node } from '../node.ts';
import type { World } from '../world.ts';
import { entriesOfFormerLeaders, isEverywhere } from './everywhere.ts';
import type { EntrySafety } from './types.ts';

export function safetyOf(world: World, index: Index, term: Term): EntrySafety {
  if (world.astray) return 'undecided';
  const holds = ({ log }: Holder): boolean => log[index - 1] === term;
  // An entry that was safe at the start stays safe.
  if (isEverywhere(world, index, term) || futureLeadersAmong(startingLogs(world.run))?.every(holds)) return 'safe';
  const leaders = hasPlainLogs(world) ? futureLeadersAmong(world.nodes.map(holderOf)) : null;
  if (leaders === null) return 'undecided';
  if (!leaders.every(holds)) return 'unsafe';
  // Votes that were granted and entries that were sent earlier are not in the logs on disk.
  const isSettled = ({ id, status, server, writes }: Node): boolean =>
    status === 'down' ||
    (writes.length === 0 && (server.volatile.role.name === 'follower' || leaders.some((leader) => leader.id === id)));
  return world.nodes.every(isSettled) && entriesOfFormerLeaders(world).length === 0 ? 'safe' : 'undecided';
}

/** Null for logs that no run of Raft produces. */
const futureLeadersAmong = (holders: readonly Holder[]): readonly Holder[] | null =>
  problemsIn(holders).length === 0 ? successorsAmong(holders) : null;

const holderOf = ({ id, durable: { currentTerm, log } }: Node): Holder => ({ id, currentTerm, log: termsOf(log) });

const termsOf = (log: Log): readonly Term[] =>
  Array.from({ length: lastIndex(log) }, (_, i) => entryAt(log, i + 1)!.term);

/** The analysis of logs covers neither snapshots nor membership changes. */
const hasPlainLogs = ({ nodes, run }: World): boolean =>
  nodes.length === run.options.servers &&
  nodes.every(({ durable, server }) =>
    [durable.log, server.persistent.log].every((log) => log.base.index === 0 && !log.change),
  );
