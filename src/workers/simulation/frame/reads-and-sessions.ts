/** How a server stands towards its clients. Each part is absent where there is nothing to tell. */
import { knowsCommitIndex, waitingReadsOf } from '../../../raft/clients/read-index.ts';
import { roundsOf, usesLeases } from '../../../raft/replication/heartbeat-rounds.ts';
import type { Index, WaitingRead } from '../../../raft/core/types.ts';
import type { Micros, SimNode, World } from '../../../sim/index.ts';
import { ACCURATE_CLOCK } from '../../../sim/state/node.ts';
import { leaseDuration, serverTime, realDuration } from '../../../sim/engine/server-clock.ts';

export interface ReadsAndSessionsState {
  /** How many reads wait here, and for what the oldest does. */
  readonly reads?: Pick<WaitingRead, 'waitsFor' | 'readIndex' | 'round'> & { readonly count: number };
  /** LL-1, in true time: when its last lease ends (Infinity while its clock stands), and how long a whole one lasts. */
  readonly lease?: { readonly ends: Micros; readonly lasts: Micros };
  /** Of a clock that drifts, in per cent of the right speed. */
  readonly clockRate?: number;
  /** It is paused, but its clock runs on. */
  readonly stalled?: true;
  /** The most recently used first, of `count` in all: told of the inspected server alone. */
  readonly sessions?: { readonly newest: readonly ClientSessionState[]; readonly count: number };
}

interface ClientSessionState {
  readonly clientId: Index;
  /** Who uses it; 0 while no client knows it as its own. */
  readonly client: number;
  /** Of the last command executed; 0 and '' before the first. */
  readonly sequenceNum: number;
  readonly response: string;
}

export function readsAndSessionsState(world: World, node: SimNode): ReadsAndSessionsState {
  const { server, clock, status, stalled } = node;
  const drift = clock.rate === ACCURATE_CLOCK.rate ? {} : { clockRate: clock.rate };
  return status === 'down'
    ? drift
    : { ...drift, ...(stalled && { stalled }), ...waiting(waitingReadsOf(server)), ...leaseOf(world, node) };
}

function waiting(reads: readonly WaitingRead[]): Pick<ReadsAndSessionsState, 'reads'> {
  if (reads[0] === undefined) return {};
  const { waitsFor, readIndex, round } = reads[0];
  return { reads: { count: reads.length, waitsFor, readIndex, round } };
}

/** LL-2, LL-3: a lease that no read may use is not told. */
function leaseOf(world: World, node: SimNode): Pick<ReadsAndSessionsState, 'lease'> {
  const { server, clock, status, stalled } = node;
  const { leaseUntil } = roundsOf(server);
  if (leaseUntil === 0 || !usesLeases(world.options) || !knowsCommitIndex(server, world.options)) return {};
  const isFrozen = status === 'paused' && !stalled && serverTime(world, node) < leaseUntil;
  const ends = isFrozen ? Infinity : clock.at + realDuration(node, leaseUntil - clock.showed);
  return { lease: { ends, lasts: realDuration(node, leaseDuration(world.dials)) } };
}

const MOST_SESSIONS = 8;

export function sessionsAt(
  { clients }: World,
  { machine: { sessions } }: SimNode,
): Pick<ReadsAndSessionsState, 'sessions'> {
  if (sessions.length === 0) return {};
  const newest = sessions.slice(-MOST_SESSIONS).map(({ clientId, responses }) => ({
    clientId,
    client: clients.all.find((client) => client.clientId === clientId)?.id ?? 0,
    ...(responses.at(-1) ?? { sequenceNum: 0, response: '' }),
  }));
  return { sessions: { newest: newest.reverse(), count: sessions.length } };
}
