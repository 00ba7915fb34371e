/** The members of the cluster as the whole world knows them, and how they are written. */
import { configurationOf, latestConfiguration } from '../../raft/core/configuration.ts';
import type { Entry } from '../../raft/core/log.ts';
import type { Configuration, ServerId } from '../../raft/core/types.ts';
import { clientCommandText } from '../state/state-machine.ts';
import type { SimNode } from '../state/node.ts';
import type { World } from '../state/world.ts';
import { serversText } from '../util/english.ts';

/**
 * Who decides next: whom the leader of the newest term goes by. While nobody leads, the newest configuration in any log.
 * Others may go by an older one, so this is for what is said of the cluster as a whole.
 */
export function currentConfiguration(world: World): Configuration {
  const { nodes, options } = world;
  const leader = newestLeader(world);
  if (leader !== null) return configurationOf(leader.server, options);
  const [first, ...others] = nodes;
  const newest = others.reduce((best, node) => (isNewer(changeOf(node), changeOf(best)) ? node : best), first!);
  return latestConfiguration(newest.server.persistent.log, options);
}

/** The leader of the highest term among servers that have not crashed. It may be paused. Null if there is none. */
export function newestLeader({ nodes }: World): SimNode | null {
  let newest: SimNode | null = null;
  for (const node of nodes) {
    const { persistent, volatile } = node.server;
    if (node.status === 'down' || volatile.role.name !== 'leader') continue;
    if (newest === null || persistent.currentTerm > newest.server.persistent.currentTerm) newest = node;
  }
  return newest;
}

type Change = Pick<Entry, 'index' | 'term'>;
const changeOf = ({ server: { persistent } }: SimNode): Change =>
  persistent.log.change ?? (persistent.log.base.lastConfig === undefined ? NO_CHANGE : persistent.log.base);
const NO_CHANGE: Change = { index: 0, term: 0 };
const isNewer = (a: Change, b: Change): boolean => a.term > b.term || (a.term === b.term && a.index > b.index);

/** An old member, while old and new ones both decide, is `outgoing`; who does not belong to the cluster is `none`. */
export type MemberStatus = 'voter' | 'outgoing' | 'learner' | 'none';

export function memberStatusIn({ voters, outgoing, learners }: Configuration, id: ServerId): MemberStatus {
  if (voters.includes(id)) return 'voter';
  if (outgoing.includes(id)) return 'outgoing';
  return learners.includes(id) ? 'learner' : 'none';
}

/** `S1–3`; `S1–3 and S3–5` while both must agree; `S1–3, learner S4`. */
export function configurationText({ voters, outgoing, learners }: Configuration): string {
  const deciding = outgoing.length === 0 ? serversText(voters) : `${serversText(outgoing)} and ${serversText(voters)}`;
  if (learners.length === 0) return deciding;
  return `${deciding}, ${learners.length === 1 ? 'learner' : 'learners'} ${serversText(learners)}`;
}

/** What an entry says: a command, or who the members are; '' for a no-op. */
export function entryText({ payload }: Entry): string {
  if (payload.kind === 'noop') return '';
  return payload.kind === 'command' ? clientCommandText(payload.command) : configurationText(payload.configuration);
}
