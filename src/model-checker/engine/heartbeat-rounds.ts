/**
 * A leader may number its heartbeats (RI-3), and a number that grows with each would give a search no end. With one read in
 * a run, all that matters of a round is whether it began after that read. So here all such rounds are round 1.
 */
import { type Input, type Options, type Server, type Step, step } from '../../raft/index.ts';
import { roundsOf } from '../../raft/replication/heartbeat-rounds.ts';
import { extrasWith } from '../../raft/core/state.ts';
import type { ModelMessage } from './choice.ts';

export const HEARTBEAT: Input = { type: 'timeout', timer: 'heartbeat' };

/** Only leases and waiting reads make a heartbeat begin a round. */
export function heartbeatInSameRound(server: Server, options: Options): Step {
  const { reads } = server.volatile;
  if (reads === undefined && options.leases !== true) return step(server, HEARTBEAT, options);
  const beaten = step(withReads(server, undefined), HEARTBEAT, { ...options, leases: false });
  return { ...beaten, server: withReads(beaten.server, reads) };
}

/** False once a duplicate of a follower's question (RI-5) has made a second read of the one. */
export const isInFirstRound = (server: Server): boolean =>
  roundsOf(server).round <= 1 && (server.volatile.reads?.length ?? 0) <= 1;

/** Without the reads and rounds from before a search. */
export function withoutRounds(server: Server): Server {
  const { role } = server.volatile;
  if (role.name !== 'leader') return withReads(server, undefined);
  const { rounds: _rounds, ...extras } = role.extras;
  return {
    ...server,
    volatile: { ...server.volatile, reads: undefined, role: { ...role, extras: extrasWith(extras, {}) } },
  };
}

export function withoutRound(flight: ModelMessage): ModelMessage {
  if (!('round' in flight.message)) return flight;
  const { round: _round, ...message } = flight.message;
  return { ...flight, message };
}

const withReads = (server: Server, reads: Server['volatile']['reads']): Server => ({
  ...server,
  volatile: { ...server.volatile, reads },
});
