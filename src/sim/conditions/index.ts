/** All conditions, in the order in which menus show them. */
import { applies } from './applies.ts';
import { asksFirst } from './asks-first.ts';
import { candidateTimesOut } from './candidate-times-out.ts';
import { clientFinishes } from './client-finishes.ts';
import { clientHears } from './client-hears.ts';
import { clientReads } from './client-reads.ts';
import { clientRetries } from './client-retries.ts';
import { clientWrites } from './client-writes.ts';
import { commits } from './commits.ts';
import { becomesVoter } from './becomes-voter.ts';
import type { ConditionDefinition } from './define.ts';
import { entryRemoved } from './entry-removed.ts';
import { leaderElected } from './leader-elected.ts';
import { leaderResigns } from './leader-resigns.ts';
import { leaseRenewed } from './lease-renewed.ts';
import { logsAgree } from './logs-agree.ts';
import { membersChange } from './members-change.ts';
import { messageArrives } from './message-arrives.ts';
import { networkHeals } from './network-heals.ts';
import { networkParts } from './network-parts.ts';
import { notLinearizable } from './not-linearizable.ts';
import { readWaits } from './read-waits.ts';
import { serverCrashes } from './server-crashes.ts';
import { serverRestarts } from './server-restarts.ts';
import { session } from './session.ts';
import { snapshotInstalled } from './snapshot-installed.ts';
import { startsElection } from './starts-election.ts';
import { successorStarts } from './successor-starts.ts';
import { termReaches } from './term-reaches.ts';
import { twoLeaders } from './two-leaders.ts';
import { violation } from './violation.ts';
import { voteRefused } from './vote-refused.ts';
import { voteSplits } from './vote-splits.ts';
import { waitsForOwnTerm } from './waits-for-own-term.ts';

export const CONDITIONS = [
  leaderElected,
  startsElection,
  asksFirst,
  voteRefused,
  voteSplits,
  candidateTimesOut,
  twoLeaders,
  leaderResigns,
  successorStarts,
  termReaches,
  commits,
  applies,
  logsAgree,
  entryRemoved,
  snapshotInstalled,
  waitsForOwnTerm,
  membersChange,
  becomesVoter,
  messageArrives,
  clientWrites,
  clientReads,
  clientHears,
  clientFinishes,
  clientRetries,
  readWaits,
  leaseRenewed,
  session,
  serverCrashes,
  serverRestarts,
  networkParts,
  networkHeals,
  violation,
  notLinearizable,
] as const satisfies readonly ConditionDefinition[];

export type ConditionName = (typeof CONDITIONS)[number]['id'];

const BY_NAME: ReadonlyMap<string, ConditionDefinition<ConditionName>> = new Map(
  CONDITIONS.map((condition) => [condition.id, condition]),
);

export function findCondition(name: string): ConditionDefinition<ConditionName> | undefined {
  return BY_NAME.get(name);
}
