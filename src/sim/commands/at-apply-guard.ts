/**
 * When `membersAtApply` may be switched. The option decides which configuration a server uses while its log holds an
 * unapplied configuration entry. Switching while such an entry exists can leave two servers two configurations apart,
 * and their majorities need not overlap.
 */
import type { Log } from '../../raft/log.ts';
import type { Index, ServerId } from '../../raft/types.ts';
import type { Envelope } from '../envelope.ts';
import { pendingMessages } from '../network.ts';
import type { Node } from '../node.ts';
import type { Refusal } from '../types.ts';
import { nodeOf, type World } from '../world.ts';
import { refuse } from './refusals.ts';

/** Why the option cannot be switched now, or null if it can. */
export function refusalToSwitchAtApply(world: World): Refusal | null {
  // With the option off, a server uses a configuration as soon as it has the entry. So messages and disk writes that are
  // still pending matter only when the option is switched on.
  const switchesOn = world.options.membersAtApply !== true;
  const unsettled = world.nodes.find((node) => {
    const versions = [node.server.persistent, node.durable];
    if (switchesOn) versions.push(...node.writes.map(({ persistent }) => persistent));
    return versions.some(({ log }) => hasUnappliedConfiguration(node, log));
  });
  if (unsettled !== undefined) return refuse('membersUnsettled', { server: unsettled.id });
  for (const { to, body } of switchesOn ? pendingMessages(world) : []) {
    const index = unappliedConfigurationIn(world, to, body);
    if (index !== null) return refuse('configurationInFlight', { server: to, index });
  }
  return null;
}

/** A restart resets commitIndex, so the server may have to learn again that the entry is committed. */
const hasUnappliedConfiguration = ({ server }: Node, { change, applied = 0 }: Log): boolean =>
  (change?.index ?? 0) > Math.min(applied, server.volatile.commitIndex);

/** The index of a configuration entry that the receiver could append without applying it, or null if there is none. */
function unappliedConfigurationIn(world: World, receiver: ServerId, message: Envelope['body']): Index | null {
  if (message.type !== 'AppendEntriesRequest') return null;
  const { currentTerm, log } = nodeOf(world, receiver).durable;
  if (message.term < currentTerm) return null;
  const applied = Math.max(message.leaderCommit, log.applied ?? 0, log.base.index);
  const entry = message.entries.findLast(({ index, payload }) => payload.kind === 'configuration' && index > applied);
  return entry?.index ?? null;
}
