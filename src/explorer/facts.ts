/** What can be asked about a cluster: the words in which claims are put. */
import {
  type Entry,
  entryAt,
  type Index,
  lastIndex,
  lastTerm,
  type Log,
  type Server,
  type ServerId,
} from '../raft/index.ts';
import type { Known } from './known.ts';
import type { Cluster, Taken } from './types.ts';

export const leads = ({ volatile }: Server): boolean => volatile.role.name === 'leader';

/** Who has become leader in this choice. */
export const elected = ({ before, after }: Taken): readonly Server[] =>
  after.servers.filter((server, i) => leads(server) && !leads(before.servers[i]!));

/** The leader of the highest term in which anybody ever led, as long as it leads. */
export function newestLeader({ servers, ghost: { leaders } }: Cluster<Known>): Server | undefined {
  return servers.find((server) => leads(server) && server.persistent.currentTerm === leaders.length - 1);
}

/** By index and term, and by the server that made it: a broken rule lets two servers lead one term. */
export const sameEntry = (a: Entry | undefined, b: Entry | undefined): boolean =>
  a !== undefined && b !== undefined && a.term === b.term && makerOf(a) === makerOf(b);

const makerOf = ({ payload }: Entry) => (payload.kind === 'command' ? payload.command['by'] : undefined);

/** Whether `a` holds the first `length` entries of `b`. */
export function agree(a: Log, b: Log, length: Index): boolean {
  for (let index = 1; index <= length; index++) if (!sameEntry(entryAt(a, index), entryAt(b, index))) return false;
  return true;
}

/** How many servers hold the entry of `log` at `index`. */
export const copiesOf = ({ servers }: Cluster, log: Log, index: Index): number =>
  servers.filter(({ persistent }) => sameEntry(entryAt(persistent.log, index), entryAt(log, index))).length;

/** RV-3, said once more: its last entry is of a later term, or as late and no shorter. */
export const isUpToDate = (a: Log, b: Log): boolean =>
  lastTerm(a) === lastTerm(b) ? lastIndex(a) >= lastIndex(b) : lastTerm(a) > lastTerm(b);

/** Whether `id` is still the process it was: a restart begins with what the disk holds, and with nothing else. */
export const goesOn = ({ choice }: Taken, id: ServerId): boolean => choice.do !== 'restart' || choice.server !== id;
