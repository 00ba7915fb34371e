/**
 * Leader leases (diss. §6.4.1).
 *
 * A rule reader adds facts to a rule's report. `refused` runs if the rule rejected something, and `findViolation`
 * returns facts only if the server broke the rule.
 */
import { rules } from '../../../raft/core/rules.ts';
import { hasSentTimeoutNow } from '../../../raft/replication/heartbeat-rounds.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import type { NoLeaseReason } from '../client-outcome.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import { didRuleAct } from '../core/rule-context.ts';
import type { EventOutcome } from '../outcome.ts';

export function leaseOutcomes({ firedRules }: SimEvent): EventOutcome[] {
  return firedRules.flatMap(({ rule, verdict, facts }): EventOutcome[] => {
    if (verdict !== 'acted') return [];
    if (rule === 'LL-1') return [{ what: 'renewsLease', round: facts['round']!, leaseUntil: facts['leaseUntil']! }];
    return rule === 'LL-2' ? [{ what: 'honorsLease' }] : [];
  });
}

/** Why the read that arrived in this event could not use a lease; null if it used one or did not ask for one. */
export function noLeaseReasonOf({ firedRules, after }: SimEvent): NoLeaseReason | null {
  const rejection = firedRules.find(({ rule, verdict }) => rule.startsWith('LL-') && verdict === 'refused');
  if (rejection === undefined || after === null) return null;
  if (rejection.rule === 'LL-2') return rejection.facts['leases'] === 0 ? 'leasesOff' : 'stickinessOff';
  if (rejection.rule === 'LL-3') return 'noCommitInTerm';
  if (hasSentTimeoutNow(after)) return 'sentTimeoutNow';
  return rejection.facts['leaseUntil'] === 0 ? 'notConfirmed' : 'expired';
}

/** Whether the server began to ignore candidates in this event because a lease may still depend on it (LL-2). */
export const startsHonoringLease = (event: SimEvent): boolean => didRuleAct(event, 'LL-2');

export const LEASE_READERS: RuleReaders = {
  'LL-1': { refused: ({ after }) => (hasSentTimeoutNow(after) ? { sentTimeoutNow: 1 } : undefined) },
  'LL-2': {
    findViolation: (context) => {
      const { leases = false, stickiness = false } = context.options;
      if (context.command?.name === 'restart')
        return leases && stickiness && !context.options.rules.waitsAfterRestart() ? { restarted: 1 } : undefined;
      // Using a lease without leader stickiness breaks the rule. The empty object reports that with no further facts.
      return (didRuleAct(context, 'LL-1') || didRuleAct(context, 'LL-3')) && !rules.mayLease(stickiness)
        ? {}
        : undefined;
    },
  },
};
