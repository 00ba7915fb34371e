/**
 * A user can disable a rule of Raft to see what breaks. This maps the id of such a rule in the code to the id that was
 * released, where they differ. Links, hashes and stored runs use the released ids.
 */
import type { DisabledRuleId } from './index.ts';

export const RELEASED_RULE_IDS = {
  deniedVoteResetsTimer: 'timerHearsRefusals',
  preVoteResetsTimer: 'timerHearsPreVotes',
  commitsToEndOfLog: 'commitsOwnEnd',
  leadsWithoutQuorum: 'leadsUnheard',
  ignoresTransferTarget: 'ignoresSuccessor',
  leasesWithoutStickiness: 'leasesWithoutLoyalty',
  rejectsBelowSnapshot: 'refusesBelowSnapshot',
  overlapsChanges: 'changesAgainAtOnce',
  stepsDownEarly: 'resignsEarly',
  skipsCatchUp: 'addsBehind',
} as const satisfies Partial<Record<DisabledRuleId, string>>;

export type ReleasedRuleId<Id extends DisabledRuleId = DisabledRuleId> = Id extends keyof typeof RELEASED_RULE_IDS
  ? (typeof RELEASED_RULE_IDS)[Id]
  : Id;

export const releasedRuleId = (id: DisabledRuleId): ReleasedRuleId =>
  (RELEASED_RULE_IDS as Partial<Record<DisabledRuleId, ReleasedRuleId>>)[id] ?? (id as ReleasedRuleId);
