/** Questions about elections: who can win one, and who can vote for whom. */
import { leads } from '../../explorer/facts.ts';
import { NO_GHOST } from '../../explorer/known.ts';
import type { Cluster, Event, Taken } from '../../explorer/types.ts';
import type { World } from '../../sim/index.ts';
import type { ElectionQuestion, VoteQuestion } from '../types.ts';
import type { Aim } from './aim.ts';
import { holds } from './entries.ts';
import { existingEntry } from './entry-lookup.ts';

const isElection = ({ before, after }: Event): boolean => leads(after.server) && !leads(before.server);

export function wins(world: World, { server, term, next, lacking, lackingTerm }: ElectionQuestion): Aim<null> {
  const entry = lacking === undefined ? null : existingEntry(world, lacking, lackingTerm);
  function isAskedWin(event: Event): boolean {
    const { id, persistent } = event.after.server;
    if (id !== server || !isElection(event)) return false;
    return (term === undefined || persistent.currentTerm === term) && (entry === null || !holds(persistent.log, entry));
  }
  const hasOtherWin = ({ events }: Taken): boolean => events.some((event) => isElection(event) && !isAskedWin(event));
  return { observer: NO_GHOST, named: [server], goal: { happens: isAskedWin }, ...(next && { avoids: hasOtherWin }) };
}

export function votes({ server, candidate, term }: VoteQuestion): Aim<null> {
  const hasVoted = ({ servers }: Cluster): boolean => {
    const voter = servers[server - 1]?.persistent;
    return voter?.votedFor === candidate && (term === undefined || voter.currentTerm === term);
  };
  return { observer: NO_GHOST, named: [server, candidate], goal: { reached: hasVoted } };
}
