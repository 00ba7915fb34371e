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
} from '../../raft/index.ts';
import type { CommitGhost } from './commit-ghost.ts';
import type { ModelCluster, ModelStep } from './types.ts';

export const isLeading = ({ volatile }: Server): boolean => volatile.role.name === 'leader';

/** Who has become leader in this choice. */
export const electedIn = ({ before, after }: ModelStep): readonly Server[] =>
  after.servers.filter((server, i) => isLeading(server) && !isLeading(before.servers[i]!));

/** The leader of the highest term in which anybody ever led, as long as it leads. */
export function newestLeader({ servers, ghost: { leaders } }: ModelCluster<CommitGhost>): Server | undefined {
  return servers.find((server) => isLeading(server) && server.persistent.currentTerm === leaders.length - 1);
}

/** By index and term, and by the server that made it: a broken rule lets two servers lead one term. */
export const sameEntry = (a: Entry | undefined, b: Entry | undefined): boolean =>
  a !== undefined && b !== undefined && a.term === b.term && makerOf(a) === makerOf(b);

const makerOf = ({ payload }: Entry) => (payload.kind === 'command' ? payload.command['by'] : undefined);

/** Whether `a` holds the first `length` entries of `b`. */
export function sharePrefix(a: Log, b: Log, length: Index): boolean {
  for (let index = 1; index <= length; index++) if (!sameEntry(entryAt(a, index), entryAt(b, index))) return false;
  return true;
}

/** How many servers hold the entry of `log` at `index`. */
export const countCopies = ({ servers }: ModelCluster, log: Log, index: Index): number =>
  servers.filter(({ persistent }) => sameEntry(entryAt(persistent.log, index), entryAt(log, index))).length;

/** RV-3, said once more: its last entry is of a later term, or as late and no shorter. */
export const isUpToDate = (a: Log, b: Log): boolean =>
  lastTerm(a) === lastTerm(b) ? lastIndex(a) >= lastIndex(b) : lastTerm(a) > lastTerm(b);

/** Whether `id` is still the process it was: a restart begins with what the disk holds, and with nothing else. */
export const survivesStep = ({ choice }: ModelStep, id: ServerId): boolean =>
  choice.do !== 'restart' || choice.server !== id;
