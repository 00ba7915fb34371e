/** A server without what nothing follows from in a search. Servers that differ in that alone are one state. */
import { lastIndex, NOBODY, type Role, type Server } from '../../raft/index.ts';
import { extrasIn, leaderRoleOf, serverOf, volatileOf, writesOf } from '../../raft/core/state.ts';
import type { RaftModel } from './types.ts';

const NO_WRITES = writesOf(0, 0, 0, 0);

export function createStateReducer({
  options,
  bounds,
  nodes,
  seesClients,
  readMode,
}: RaftModel<unknown>): (server: Server) => Server {
  // PV-2 and RI-5 ask who leads. Otherwise that serves redirects alone, and the clients of a search go to a leader.
  const keepsLeader = options.preVote === true || readMode === 'follower';
  // What was sent lately only spares messages that a heartbeat repeats. But it can decide which snapshot sets out (SN-5).
  const keepsSent = Boolean(bounds.snapshots) || nodes.some(({ server }) => server.persistent.log.base.index > 0);

  function roleOf({ persistent, volatile: { role } }: Server): Role {
    if (role.name === 'follower') return role;
    // A refusal counts as little as no answer (EL-3).
    if (role.name !== 'leader') return { name: role.name, votes: role.votes.map((vote) => (vote === 1 ? 1 : 0)) };
    const sent = keepsSent ? role.sentIndex : role.sentIndex.map(() => lastIndex(persistent.log));
    return leaderRoleOf(role.nextIndex, role.matchIndex, sent, seesClients ? role.pending : [], extrasIn(role));
  }

  return (server) => {
    const { commitIndex, lastApplied, leaderId, reads } = server.volatile;
    const volatile = volatileOf(
      commitIndex,
      lastApplied,
      keepsLeader ? leaderId : NOBODY,
      roleOf(server),
      NO_WRITES,
      reads,
    );
    return serverOf(server.id, server.persistent, volatile);
  };
}
