/** Leader stickiness (§6, diss. §4.2.3): a server that has a leader ignores candidates. */
import type { ServerId, Term } from '../../../raft/core/types.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import { type MessageDelivery, rejectionBy } from '../core/delivery.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import { type FactReader, onRequestVote, reportOf, senderFactReader } from '../core/scene.ts';
import type { Happening } from '../happening.ts';

/**
 * Describes a vote or pre-vote request that the server ignored (CQ-3). Returns null if the server handled the request.
 */
export function stickinessHappenings(delivery: MessageDelivery, candidate: ServerId, term: Term): Happening[] | null {
  const rejection = rejectionBy(delivery, 'CQ-3');
  return rejection && [{ what: 'ignoresCandidate', candidate, term, leader: rejection.facts['leaderId'] ?? 0 }];
}

export function silenceHappenings({ before, at, since: timerSetAt, fired }: SimEvent): Happening[] {
  const { leaderId: leader, role } = before!.volatile;
  // A leader uses this timer for the catch-up rounds of new servers instead (MC-7).
  if (role.name === 'leader') return [];
  return fired.map(({ rule }) => ({ what: 'losesLeaderContact', leader, waited: at - timerSetAt, rule }));
}

/** Reads the id of the leader that the server has stopped hearing from. */
export const silentLeader: FactReader = ({ before }) => ({ leaderId: before.volatile.leaderId });

export const STICKINESS_READERS: RuleReaders = {
  'CQ-3': {
    acted: silentLeader,
    refused: senderFactReader('candidateId'),
    broken: onRequestVote(({ candidateId, transfer }, scene) =>
      transfer === true && reportOf(scene, 'CQ-3') !== undefined
        ? { candidateId, leaderId: scene.before.volatile.leaderId }
        : undefined,
    ),
    rejectedFor: () => 'leaderContact',
  },
};
