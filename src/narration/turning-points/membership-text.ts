/** Words the outcome of a membership change. */
import { entriesOf, partsOf } from '#history/turning-points/types.ts';
import { configurationOf, isVoterIn } from '#raft/core/configuration.ts';
import { type Entry, lastConfigurationEntry } from '#raft/core/log.ts';
import { holdersOf, isCommitted } from '#sim/analysis/commitment.ts';
import { newestLeader, nodeWithNewestConfiguration } from '#sim/analysis/configuration.ts';
import { connectivityOf } from '#sim/analysis/connectivity.ts';
import { majorityStatusAt } from '#sim/analysis/majority.ts';
import { reachabilityOf } from '#sim/analysis/reachability.ts';
import type { SimNode } from '#sim/state/node.ts';
import { nodeOf, type World } from '#sim/state/world.ts';
import { serverNames, serverSet } from '#sim/util/english.ts';
import type { Telling } from './telling.ts';

/** For an operator's request. Returns '' unless the leader needed no other server for it. */
export function instantChangeText({ point, world }: Telling): string {
  const commits = partsOf(point, 'commit');
  if (!entriesOf(commits).some(({ kind }) => kind === 'configuration')) return '';
  const { id, server } = nodeOf(world(), commits[0]!.server);
  const configuration = configurationOf(server, world().options);
  return configuration.voters.length === 1 && isVoterIn(configuration, id)
    ? `The change is committed: the new configuration applies immediately, and S${id} is its only voter.`
    : '';
}

function uncommittedConfigurationAt(world: World, { server }: SimNode): Entry | undefined {
  const entry = lastConfigurationEntry(server.persistent.log);
  return entry && !isCommitted(world, entry) ? entry : undefined;
}

/** Returns '' if the leader's configuration and the newest one are both committed. */
export function openChangeSentence(world: World): string {
  const leader = newestLeader(world);
  const entry = leader && uncommittedConfigurationAt(world, leader);
  if (!entry)
    return uncommittedConfigurationAt(world, nodeWithNewestConfiguration(world))
      ? 'The membership change is not committed.'
      : '';
  const { responding } = reachabilityOf(connectivityOf(world), leader.id);
  const possibleHolders = [...new Set([...responding, ...holdersOf(world, entry)])];
  const { agreedCount, needed, group } = majorityStatusAt(world, leader, possibleHolders);
  if (agreedCount >= needed) return 'The membership change is not committed yet.';
  const voters = configurationOf(leader.server, world.options)[group === 'old' ? 'outgoing' : 'voters'];
  const missing = voters.filter((id) => !possibleHolders.includes(id));
  const count = needed - agreedCount < missing.length ? `${needed - agreedCount} of ` : '';
  return `The membership change is not committed, because ${serverSet(voters)} needs ${count}${serverNames(missing)} for a majority.`;
}
