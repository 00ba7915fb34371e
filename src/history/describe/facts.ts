/**
 * The values behind each rule's decision. To keep a step cheap, the core reports only what the states before and after the
 * event do not show. The features' rule readers recover the rest on demand.
 */
import type { RuleId } from '../../raft/catalog/index.ts';
import type { Fired } from '../../raft/core/reports.ts';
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
import { type EventScene, reportOf } from './core/scene.ts';
import { ELECTION_READERS } from './elections/elections.ts';
import { TERM_READERS } from './elections/terms.ts';
import type { Happening } from './happening.ts';
import { MEMBERSHIP_READERS } from './membership/changes.ts';
import { JOINT_QUORUM_READERS } from './membership/quorums.ts';
import { PERSISTENCE_READERS } from './persistence/persistence.ts';
import { COMMITMENT_READERS } from './replication/commitment.ts';
import { FOLLOWER_READERS } from './replication/follower.ts';
import { LEADER_READERS } from './replication/leader.ts';
import { SNAPSHOT_READERS } from './snapshots/snapshots.ts';
import type { RuleReport } from './types.ts';

/** Broken rules are listed in this order. */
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

/** Returns the event's rule reports with their values, named as in Figure 2. Broken rules come first. */
export function firedWithFacts(event: SimEvent, happenings: readonly Happening[]): readonly RuleReport[] {
  const { fired, before, uncompacted, after, envelope, command, written, options } = event;
  if (before === null || after === null || fired.length === 0) return fired;
  const scene = { before, after, uncompacted, envelope, command, written, fired, happenings, options };
  const brokenRules = brokenRulesIn(scene);
  const obeyedRules = fired
    .filter(
      ({ rule }) =>
        !brokenRules.some(
          (brokenRule) => brokenRule.rule === rule || RULE_READERS[brokenRule.rule]!.reportedAs === rule,
        ),
    )
    .map((report): Fired => {
      const facts = RULE_READERS[report.rule]?.[report.verdict]?.(scene, report.facts);
      return facts === undefined ? report : { ...report, facts: { ...report.facts, ...facts } };
    });
  return [...brokenRules, ...obeyedRules];
}

/**
 * The rules that the server broke, whether or not it reported on them. A rule that is off counts as broken only if the
 * published rule would have decided the same event differently.
 */
function brokenRulesIn(scene: EventScene): readonly RuleReport[] {
  return BREAKABLE_RULES.flatMap((rule) => {
    const report = reportOf(scene, rule);
    const facts = RULE_READERS[rule]!.broken!(scene, report?.facts ?? {});
    // `off` marks the report of a broken rule.
    return facts === undefined ? [] : [{ rule, verdict: report?.verdict ?? 'acted', facts, off: true as const }];
  });
}

const BREAKABLE_RULES = (Object.keys(RULE_READERS) as RuleId[]).filter(
  (rule) => RULE_READERS[rule]!.broken !== undefined,
);
