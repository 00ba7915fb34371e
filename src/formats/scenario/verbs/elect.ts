import type { ServerId } from '../../../raft/core/types.ts';
import type { World } from '../../../sim/index.ts';
import { requestVotes, CANDIDACY_PARAMS, runCandidacy, hearsFromLeader, roleOf, termOf } from './candidacy.ts';
import type { VerbContext, ScenarioVerb } from './define.ts';
import { listServerNames } from './messages.ts';

/** From the answers to its first try a candidate knows the highest term of its voters, and its second goes beyond. */
const MAX_TRIES = 3;

export const elect: ScenarioVerb = {
  id: 'elect',
  params: CANDIDACY_PARAMS,
  help: 'The server wins an election with the votes of only the listed voters. It retries in a higher term if those voters have already reached its term. All other messages stay in flight.',
  perform: (stage, args) => runCandidacy(stage, args, campaign),
};

/**
 * A failed try stays visible. Voters that have been in its term already may have voted in it for somebody else, but the
 * next term can be won; whoever refuses the candidate's log refuses it in every term.
 */
function campaign(stage: VerbContext, server: ServerId, via: readonly ServerId[]): string {
  for (let tries = 1; ; tries++) {
    const reached = Math.max(0, ...via.map((voter) => termOf(stage.world, voter)));
    const term = termOf(stage.world, server) + 1;
    const problem = requestVotes(stage, server, via);
    if (problem !== '' || roleOf(stage.world, server) === 'leader') return problem;
    if (term > reached || tries === MAX_TRIES) {
      const votes =
        via.length === 0 ? 'only its own vote. List its voters in “via”' : `the votes of ${listServerNames(via)}`;
      return `S${server} does not win the election for term ${term} with ${votes}.${stickinessHint(stage.world, via)}`;
    }
  }
}

/** What keeps voters from another leader, and how that ends. */
function stickinessHint(world: World, via: readonly ServerId[]): string {
  const sticky = via.filter((voter) => hearsFromLeader(world, voter));
  if (sticky.length === 0) return '';
  return ` A server that recently heard from a leader does not vote for another candidate. First use “expireMinTimeout” on ${listServerNames(sticky)}.`;
}
