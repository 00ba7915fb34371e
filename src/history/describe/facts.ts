/**
 * The values behind each rule's decision. To keep a step cheap, the core reports only what the states before and after the
 * event do not show. The features' rule readers recover the rest on demand.
 */
import type { RuleId } from '../../raft/catalog/index.ts';
import type { RuleReport } from '../../raft/core/reports.ts';
import type { SimEvent } from '../../sim/state/types.ts';
import { CHECK_QUORUM_READERS } from './availability/check-quorum.ts';
import { STICKINESS_READERS } from './availability/leader-stickiness.ts';
import { PREVOTE_READERS } from './availability/prevote.ts';
import { TRANSFER_READERS } from './availability/transfer.ts';
import { LEASE_READERS } from './clients/leases.ts';
import { READ_READERS } from './clients/reads.ts';
import { REQUEST_READERS } from './clients/requests.ts';
import { SESSION_READERS } from './clients/sessions.ts';
import type { RuleReaders } from './core/rule-reader.ts';
import { type RuleContext, reportOf } from './core/rule-context.ts';
import { ELECTION_READERS } from './elections/elections.ts';
import { TERM_READERS } from './elections/terms.ts';
import type { EventOutcome } from './outcome.ts';
import { MEMBERSHIP_READERS } from './membership/changes.ts';
import { JOINT_QUORUM_READERS } from './membership/quorums.ts';
import { PERSISTENCE_READERS } from './persistence/persistence.ts';
import { COMMITMENT_READERS } from './replication/commitment.ts';
import { FOLLOWER_READERS } from './replication/follower.ts';
import { LEADER_READERS } from './replication/leader.ts';
import { SNAPSHOT_READERS } from './snapshots/snapshots.ts';
import type { DescribedReport } from './types.ts';

/** Violated rules are listed in this order. */
export const RULE_READERS: RuleReaders = {
  ...PERSISTENCE_READERS,
  ...TERM_READERS,
  ...ELECTION_READERS,
  ...FOLLOWER_READERS,
  ...LEADER_READERS,
  ...COMMITMENT_READERS,
  ...MEMBERSHIP_READERS,
  ...JOINT_QUORUM_READERS,
  ...SNAPSHOT_READERS,
  ...PREVOTE_READERS,
  ...CHECK_QUORUM_READERS,
  ...STICKINESS_READERS,
  ...TRANSFER_READERS,
  ...REQUEST_READERS,
  ...SESSION_READERS,
  ...READ_READERS,
  ...LEASE_READERS,
};

/** Returns the event's rule reports with their values, named as in Figure 2. Violated rules come first. */
export function ruleReportsWithFacts(event: SimEvent, outcomes: readonly EventOutcome[]): readonly DescribedReport[] {
  const { firedRules, before, beforeCompaction, after, envelope, command, writtenIndex, options } = event;
  if (before === null || after === null || firedRules.length === 0) return firedRules;
  const context = {
    before,
    after,
    beforeCompaction,
    envelope,
    command,
    writtenIndex,
    firedRules,
    outcomes,
    options,
  };
  const violatedRules = violatedRulesIn(context);
  const obeyedRules = firedRules
    .filter(
      ({ rule }) =>
        !violatedRules.some(
          (violatedRule) => violatedRule.rule === rule || RULE_READERS[violatedRule.rule]!.reportedAs === rule,
        ),
    )
    .map((report): RuleReport => {
      const facts = RULE_READERS[report.rule]?.[report.verdict]?.(context, report.facts);
      return facts === undefined ? report : { ...report, facts: { ...report.facts, ...facts } };
    });
  return [...violatedRules, ...obeyedRules];
}

/**
 * The rules that the server violated, whether or not it reported on them. A disabled rule counts as violated only if
 * the paper's rule would have decided the same event differently.
 */
function violatedRulesIn(context: RuleContext): readonly DescribedReport[] {
  return VIOLABLE_RULES.flatMap((rule) => {
    const report = reportOf(context, rule);
    const facts = RULE_READERS[rule]!.findViolation!(context, report?.facts ?? {});
    return facts === undefined
      ? []
      : [{ rule, verdict: report?.verdict ?? 'tookEffect', facts, isViolated: true as const }];
  });
}

const VIOLABLE_RULES = (Object.keys(RULE_READERS) as RuleId[]).filter(
  (rule) => RULE_READERS[rule]!.findViolation !== undefined,
);
