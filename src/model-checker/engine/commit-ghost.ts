/** The ghost of claims: who has led, and which entries a commitIndex has covered. */
import { type Log, NOBODY, type Server, type ServerId, truncate } from '../../raft/index.ts';
import { logShape } from './value-shapes.ts';
import { addShapes, addServers } from './shape.ts';
import type { GhostObserver } from './types.ts';

export interface CommitGhost {
  /** By term: who was first elected in it. */
  readonly leaders: readonly ServerId[];
  /** The longest log prefix that any server’s commitIndex has ever covered. */
  readonly committed: Log;
}

export const commitObserver = (first: CommitGhost): GhostObserver<CommitGhost> => ({
  initial: first,
  eventKey: ({ id, before: { server: before }, after: { server: after } }) => {
    const isElected = after.volatile.role.name === 'leader' && before.volatile.role.name !== 'leader';
    return isElected || after.volatile.commitIndex > before.volatile.commitIndex ? id : null;
  },
  after: ({ leaders, committed }, { after: { server } }) => {
    const { commitIndex } = server.volatile;
    const known = commitIndex > committed.length ? truncate(server.persistent.log, commitIndex) : committed;
    return { leaders: recordLeader(leaders, server), committed: known };
  },
  describe: (shape, { leaders, committed }) => {
    addShapes(shape, logShape(committed));
    for (const leader of leaders) addServers(shape, leader);
  },
});

/** For questions that look at the servers alone. */
export const NO_GHOST: GhostObserver<null> = {
  initial: null,
  eventKey: () => null,
  after: () => null,
  describe: () => {},
};

/** The first to lead a term stays in the list: Election Safety is about all who ever led it. */
function recordLeader(leaders: readonly ServerId[], { id, persistent, volatile }: Server): readonly ServerId[] {
  const { currentTerm } = persistent;
  if (volatile.role.name !== 'leader' || leaders[currentTerm]) return leaders;
  const longer = leaders.slice();
  while (longer.length <= currentTerm) longer.push(NOBODY);
  longer[currentTerm] = id;
  return longer;
}
