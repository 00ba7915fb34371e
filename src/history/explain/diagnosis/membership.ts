/** Why the members are as they are: what a change waits for, why a server is no voter, why it goes by others (§6, diss. §4). */
import { catchUpBlockerOf, laggingServers } from '../../../raft/membership/catch-up.ts';
import {
  changeIndexOf,
  configurationOf,
  activeConfigurationIndex,
  isJoint,
  latestConfiguration,
  membersIn,
} from '../../../raft/core/configuration.ts';
import { canCampaign } from '../../../raft/roles/election-timer.ts';
import { entryAt, sameEntry, sameConfiguration } from '../../../raft/core/log.ts';
import { awaitedEntryOf, changeBlockerOf, commitRuleOf } from '../../../raft/membership/changes.ts';
import { isCommitted } from '../../../sim/analysis/commitment.ts';
import { currentConfiguration, newestLeader, memberStatusIn } from '../../../sim/analysis/configuration.ts';
import type { SimNode } from '../../../sim/state/node.ts';
import { preventsDisruptiveServers } from '../../../sim/settings/options.ts';
import { nodeOf, type World } from '../../../sim/state/world.ts';
import { missingCopies } from './progress.ts';
import { stillHearsLeader } from './missing-votes.ts';
import { diagnoseMissingCopy } from './missing-acks.ts';
import { progressOfLeader, leaderStateOf, replicatesTo } from '../lookup/leaders.ts';
import type { Diagnosis, MembershipChangeWait } from '../types.ts';

/** What the change of the members that is wanted or under way waits for; null where there is none. */
export function membershipChangeWait(world: World): MembershipChangeWait | null {
  const leader = newestLeader(world);
  if (leader === null) return unfinished(world);
  const { extras } = leaderStateOf(leader)!;
  const { log } = leader.server.persistent;
  const index = changeIndexOf(log);
  const about = { leader: leader.id, round: 0, servers: [] };
  if (extras.changes.length === 0) {
    const latest = latestConfiguration(log, world.options);
    if (!isJoint(latest) && index <= leader.server.volatile.commitIndex) return null;
    return { ...about, rule: commitRuleOf(latest), index, missing: missingCopies(world, leader, index) };
  }
  const catchUpRule = catchUpBlockerOf(leaderStateOf(leader)!);
  if (catchUpRule !== null) {
    const catchUp = extras.catchUp!;
    const { round, upTo, servers } = catchUp;
    const behind = laggingServers(leaderStateOf(leader)!, catchUp);
    const missing = behind.map((id) => diagnoseMissingCopy(world, leader, nodeOf(world, id), upTo));
    return { leader: leader.id, rule: catchUpRule, index: upTo, round, servers, missing };
  }
  const rule = changeBlockerOf(leader.server, world.options);
  if (rule === null) return null;
  const awaited = awaitedEntryOf(rule);
  if (awaited === 'configuration') return { ...about, rule, index, missing: missingCopies(world, leader, index) };
  const progress = progressOfLeader(world, leader);
  const own = awaited === 'ownTerm' && 'next' in progress ? progress.next.index : 0;
  return { ...about, rule, index: own, missing: own === 0 ? [] : missingCopies(world, leader, own) };
}

/** Nobody leads, and the newest change in any log is not committed. */
function unfinished(world: World): MembershipChangeWait | null {
  const changes = world.nodes.flatMap(({ server }) => server.persistent.log.change ?? []);
  const newest = changes.sort((a, b) => b.term - a.term || b.index - a.index)[0];
  if (newest === undefined || isCommitted(world, newest)) return null;
  return { leader: 0, rule: 'noLeader', index: newest.index, round: 0, servers: [], missing: [] };
}

export function diagnoseMembershipChange(world: World): Diagnosis | null {
  const wait = membershipChangeWait(world);
  return wait && { kind: 'changePending', wait };
}

/** Why the votes and copies of a server count for nothing; null where they count. */
export function diagnoseNonVoter(world: World, node: SimNode): Diagnosis | null {
  const standing = memberStatusIn(currentConfiguration(world), node.id);
  if (standing === 'voter' || standing === 'outgoing') return null;
  const leader = newestLeader(world);
  const wanted = leader === null ? [] : leaderStateOf(leader)!.extras.changes;
  const isWanted = wanted.some(({ voters }) => voters.includes(node.id));
  const as = standing === 'learner' ? 'learner' : wasMember(world, node) ? 'removed' : 'newcomer';
  return {
    kind: 'noVoter',
    server: node.id,
    as,
    wait: isWanted ? membershipChangeWait(world) : null,
    disturbs: as === 'removed' ? disturbs(world, node) : '',
  };
}

/** As far as any log that still tells of it. */
function wasMember({ nodes, run, options }: World, { id }: SimNode): boolean {
  if (id <= run.options.servers) return true;
  return nodes.some(({ server }) => {
    const { entries, length, base } = server.persistent.log;
    const said = entries.slice(0, length).flatMap(({ payload }) => {
      return payload.kind === 'configuration' ? [payload.configuration] : [];
    });
    return [...said, base.lastConfig ?? latestConfiguration(server.persistent.log, options)].some((members) =>
      membersIn(members).includes(id),
    );
  });
}

/** MC-12: it has not been told that it is no member, and hears no leader. */
function disturbs(world: World, node: SimNode): 'deposes' | 'ignored' | '' {
  const { options } = world;
  if (node.status !== 'up' || !canCampaign(node.server, options) || stillHearsLeader(world, node)) return '';
  return preventsDisruptiveServers(options) ? 'ignored' : 'deposes';
}

/** MC-2: why a server goes by other members than the leader; null where it does not, or nobody leads. */
export function diagnoseConfiguration(world: World, node: SimNode): Diagnosis | null {
  const { options } = world;
  const leader = newestLeader(world);
  if (leader === null || leader === node) return null;
  const [own, now] = [configurationOf(node.server, options), configurationOf(leader.server, options)];
  if (sameConfiguration(own, now)) return null;
  const [since, leaderSince] = [
    activeConfigurationIndex(node.server, options),
    activeConfigurationIndex(leader.server, options),
  ];
  const about = {
    kind: 'configurationDiffers' as const,
    server: node.id,
    own,
    since,
    leader: leader.id,
    now,
    leaderSince,
  };
  const said = entryAt(node.server.persistent.log, since);
  const same = entryAt(leader.server.persistent.log, since);
  const isSent = replicatesTo(world, leader, node.id);
  const hasIt = sameConfiguration(latestConfiguration(node.server.persistent.log, options), now);
  const because = hasIt
    ? 'notApplied'
    : said !== undefined && same !== undefined && !sameEntry(said, same)
      ? 'diverged'
      : since > leaderSince
        ? 'diverged'
        : isSent
          ? 'behind'
          : 'removed';
  return {
    ...about,
    because,
    missing: because === 'behind' ? diagnoseMissingCopy(world, leader, node, leaderSince) : null,
  };
}
