/** The disabled rules whose released id differs from their id in the code. Links, hashes and stored runs use these. */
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
