/** How a server stands towards its clients. Each part is absent where there is nothing to tell. */
import { knowsCommitIndex, readsOf } from '../raft/read-index.ts';
import { roundsOf, usesLeases } from '../raft/rounds.ts';
import type { Index, WaitingRead } from '../raft/types.ts';
import type { Micros, Node, World } from '../sim/index.ts';
import { RIGHT_CLOCK } from '../sim/node.ts';
import { leaseDuration, ownTime, realDuration } from '../sim/own-clock.ts';

export interface ServingState {
  /** How many reads wait here, and for what the oldest does. */
  readonly reads?: Pick<WaitingRead, 'waitsFor' | 'readIndex' | 'round'> & { readonly count: number };
  /** LL-1, in true time: when its last lease ends (Infinity while its clock stands), and how long a whole one lasts. */
  readonly lease?: { readonly ends: Micros; readonly lasts: Micros };
  /** Of a clock that drifts, in per cent of the right speed. */
  readonly clockRate?: number;
  /** It is paused, but its clock runs on. */
  readonly stalled?: true;
  /** The most recently used first, of `count` in all: told of the inspected server alone. */
  readonly sessions?: { readonly newest: readonly SessionState[]; readonly count: number };
}

interface SessionState {
  readonly clientId: Index;
  /** Who uses it; 0 while no client knows it as its own. */
  readonly client: number;
  /** Of the last command executed; 0 and '' before the first. */
  readonly sequenceNum: number;
  readonly response: string;
}

export function servingState(world: World, node: Node): ServingState {
  const { server, clock, status, stalled } = node;
  const drift = clock.rate === RIGHT_CLOCK.rate ? {} : { clockRate: clock.rate };
  return status === 'down'
    ? drift
    : { ...drift, ...(stalled && { stalled }), ...waiting(readsOf(server)), ...leaseOf(world, node) };
}

function waiting(reads: readonly WaitingRead[]): Pick<ServingState, 'reads'> {
  if (reads[0] === undefined) return {};
  const { waitsFor, readIndex, round } = reads[0];
  return { reads: { count: reads.length, waitsFor, readIndex, round } };
}

/** LL-2, LL-3: a lease that no read may use is not told. */
function leaseOf(world: World, node: Node): Pick<ServingState, 'lease'> {
  const { server, clock, status, stalled } = node;
  const { leaseUntil } = roundsOf(server);
  if (leaseUntil === 0 || !usesLeases(world.options) || !knowsCommitIndex(server, world.options)) return {};
  const isFrozen = status === 'paused' && !stalled && ownTime(world, node) < leaseUntil;
  const ends = isFrozen ? Infinity : clock.at + realDuration(node, leaseUntil - clock.showed);
  return { lease: { ends, lasts: realDuration(node, leaseDuration(world.dials)) } };
}

const MOST_SESSIONS = 8;

export function sessionsAt({ clients }: World, { machine: { sessions } }: Node): Pick<ServingState, 'sessions'> {
  if (sessions.length === 0) return {};
  const newest = sessions.slice(-MOST_SESSIONS).map(({ clientId, responses }) => ({
    clientId,
    client: clients.all.find((client) => client.clientId === clientId)?.id ?? 0,
    ...(responses.at(-1) ?? { sequenceNum: 0, response: '' }),
  }));
  return { sessions: { newest: newest.reverse(), count: sessions.length } };
}
