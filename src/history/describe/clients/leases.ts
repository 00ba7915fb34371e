/** Leader leases (diss. §6.4.1). */
import { rules } from '../../../raft/core/rules.ts';
import { hasSentTimeoutNow } from '../../../raft/replication/heartbeat-rounds.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import type { NoLeaseReason } from '../client-happening.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import { didRuleAct } from '../core/scene.ts';
import type { Happening } from '../happening.ts';

export function leaseHappenings({ fired }: SimEvent): Happening[] {
  return fired.flatMap(({ rule, verdict, facts }): Happening[] => {
    if (verdict !== 'acted') return [];
    if (rule === 'LL-1') return [{ what: 'renewsLease', round: facts['round']!, until: facts['leaseUntil']! }];
    return rule === 'LL-2' ? [{ what: 'honorsLease' }] : [];
  });
}

/** Why the read that arrived in this event could not use a lease; null if it used one or did not ask for one. */
export function noLeaseReasonOf({ fired, after }: SimEvent): NoLeaseReason | null {
  const rejection = fired.find(({ rule, verdict }) => rule.startsWith('LL-') && verdict === 'refused');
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
    broken: (scene) => {
      const { leases = false, stickiness = false } = scene.options;
      if (scene.command?.name === 'restart')
        return leases && stickiness && !scene.options.rules.waitsAfterRestart() ? { restarted: 1 } : undefined;
      // Using a lease without leader stickiness breaks the rule. The empty object reports that with no further facts.
      return (didRuleAct(scene, 'LL-1') || didRuleAct(scene, 'LL-3')) && !rules.mayLease(stickiness) ? {} : undefined;
    },
  },
};
