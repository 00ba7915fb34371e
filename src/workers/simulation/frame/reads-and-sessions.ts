/** The client-related part of a server's state. Each field is absent if it doesn't apply. */
import { waitingReadsOf } from '../../../raft/clients/read-index.ts';
import type { Index, WaitingRead } from '../../../raft/core/types.ts';
import { leaseEndOf } from '../../../sim/engine/lease.ts';
import type { Micros, SimNode, World } from '../../../sim/index.ts';
import { ACCURATE_CLOCK } from '../../../sim/state/node.ts';
import { leaseDuration, simulatedDuration } from '../../../sim/engine/server-clock.ts';

export interface ReadsAndSessionsState {
  /** The number of pending reads at this server, and what the oldest one is waiting for. */
  readonly pendingReads?: Pick<WaitingRead, 'waitsFor' | 'readIndex' | 'round'> & { readonly count: number };
  /**
   * When the latest lease ends (Infinity while the server's clock is stopped), and how long a full lease lasts. Both
   * are in simulated time, not on the server's own clock.
   */
  readonly lease?: { readonly endsAt: Micros; readonly duration: Micros };
  /** The speed of a drifting clock, as a percentage of normal speed. */
  readonly clockRate?: number;
  /** Set if the server is paused but its clock keeps running. */
  readonly isPausedWithClockRunning?: true;
  /** The most recently used sessions, newest first, and the total number. Sent only for the inspected server. */
  readonly sessions?: { readonly newest: readonly ClientSessionState[]; readonly count: number };
}

interface ClientSessionState {
  /** The session's id. */
  readonly clientId: Index;
  /** The number of the client that uses the session, such as 2 for C2, or 0 if no client has learned `clientId`. */
  readonly client: number;
  /** The sequence number and response of the last command executed, or 0 and '' if there was none. */
  readonly sequenceNum: number;
  readonly response: string;
}

export function readsAndSessionsState(world: World, node: SimNode): ReadsAndSessionsState {
  const { server, clock, status, isPausedWithClockRunning } = node;
  const driftFields = clock.ratePercent === ACCURATE_CLOCK.ratePercent ? {} : { clockRate: clock.ratePercent };
  return status === 'down'
    ? driftFields
    : {
        ...driftFields,
        ...(isPausedWithClockRunning && { isPausedWithClockRunning }),
        ...waitingReadsState(waitingReadsOf(server)),
        ...leaseOf(world, node),
      };
}

function waitingReadsState(reads: readonly WaitingRead[]): Pick<ReadsAndSessionsState, 'pendingReads'> {
  if (reads[0] === undefined) return {};
  const { waitsFor, readIndex, round } = reads[0];
  return { pendingReads: { count: reads.length, waitsFor, readIndex, round } };
}

function leaseOf(world: World, node: SimNode): Pick<ReadsAndSessionsState, 'lease'> {
  const endsAt = leaseEndOf(world, node);
  return endsAt === null ? {} : { lease: { endsAt, duration: simulatedDuration(node, leaseDuration(world.settings)) } };
}

const MAX_SESSIONS = 8;

export function sessionsAt(
  { clients }: World,
  { stateMachine: { sessions } }: SimNode,
): Pick<ReadsAndSessionsState, 'sessions'> {
  if (sessions.length === 0) return {};
  const newestSessions = sessions.slice(-MAX_SESSIONS).map(({ clientId, responses }) => ({
    clientId,
    client: clients.all.find((client) => client.clientId === clientId)?.id ?? 0,
    ...(responses.at(-1) ?? { sequenceNum: 0, response: '' }),
  }));
  return { sessions: { newest: newestSessions.reverse(), count: sessions.length } };
}
