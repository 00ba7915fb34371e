/** PreVote (diss. §9.6), at the pre-candidate and at the voters. */
import type { PreVoteRequest, PreVoteResponse } from '../../../raft/core/messages.ts';
import { rules } from '../../../raft/core/rules.ts';
import { isVoteRejection } from '../../../raft/elections/voter.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import { ignoredMessageHappenings, type MessageDelivery, rejectionBy } from '../core/delivery.ts';
import { groupField, lacksMajority, quorumGroupOf } from '../core/quorum-groups.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import { didRuleAct, onMessage, reportOf, senderFactReader } from '../core/scene.ts';
import type { Happening } from '../happening.ts';
import { silentLeader } from './leader-stickiness.ts';

/** Describes an election timeout that started a pre-vote (PV-1). Returns null if no pre-vote started. */
export function preCampaignHappenings({ before, after, at, since: timerSetAt, fired }: SimEvent): Happening[] | null {
  const previousRole = before!.volatile.role.name;
  if (previousRole === 'leader' || !fired.some(({ rule }) => rule === 'PV-1')) return null;
  const previousTerm = before!.persistent.currentTerm;
  const term = after!.persistent.currentTerm;
  const preVoteStart: Happening = {
    what: 'startsPreVote',
    term: previousTerm + 1,
    waited: at - timerSetAt,
    was: previousRole,
  };
  // A cluster's only voter needs no replies, so its election starts in the same event.
  return term > previousTerm
    ? [preVoteStart, { what: 'startsElection', term, waited: 0, again: false, preVoted: true }]
    : [preVoteStart];
}

export function preVoteRequestHappenings(
  delivery: MessageDelivery,
  { candidateId: candidate, term }: PreVoteRequest,
): Happening[] {
  const rejection = rejectionBy(delivery, 'PV-2') ?? delivery.fired.find(isVoteRejection);
  if (rejection === undefined) return [{ what: 'wouldVote', candidate, term }];
  return [{ what: 'deniesPreVote', candidate, term, rule: rejection.rule, facts: rejection.facts }];
}

export function preVoteResponseHappenings(
  delivery: MessageDelivery,
  { voteGranted: granted }: PreVoteResponse,
): Happening[] {
  const countReport = delivery.fired.find(({ rule }) => rule === 'PV-4');
  const { role } = delivery.before.volatile;
  if (countReport === undefined || role.name !== 'preCandidate') return ignoredMessageHappenings(delivery);
  const { votes, needed } = countReport.facts as { votes: number; needed: number };
  const term = delivery.before.persistent.currentTerm + 1;
  // `group.of` is the number of voters in the configuration that was counted.
  const group = quorumGroupOf(delivery, countReport.facts);
  return [
    { what: 'countsPreVote', from: delivery.from, granted, votes, needed, of: group.of, term, ...groupField(group) },
  ];
}

const requestFacts = onMessage('PreVoteRequest', ({ candidateId, term }) => ({ candidateId, term }));

export const PREVOTE_READERS: RuleReaders = {
  'PV-1': { acted: ({ before }) => ({ term: before.persistent.currentTerm + 1 }) },
  'PV-2': {
    acted: (scene, reportedFacts) => requestFacts(scene, reportedFacts) ?? silentLeader(scene, reportedFacts),
    refused: senderFactReader('candidateId'),
    broken: onMessage('PreVoteRequest', ({ candidateId, term }, scene) => {
      const { currentTerm, votedFor } = scene.before.persistent;
      const mayVote = term > currentTerm || rules.mayVote(votedFor, candidateId);
      return didRuleAct(scene, 'PV-2') && !mayVote ? { candidateId, votedFor, term } : undefined;
    }),
    rejectedFor: ({ leaderId, votedFor }) => {
      if (leaderId !== undefined) return 'leaderContact';
      return votedFor === undefined ? 'term' : 'vote';
    },
  },
  'PV-3': {
    broken: onMessage('PreVoteRequest', ({ candidateId, term: askedTerm }, scene) => {
      const { term = askedTerm } = reportOf(scene, 'PV-2')?.facts ?? {};
      return didRuleAct(scene, 'PV-2') && term !== askedTerm ? { candidateId, askedTerm, term } : undefined;
    }),
  },
  'PV-4': {
    broken: (scene, reportedFacts) => {
      if (!didRuleAct(scene, 'PV-4')) return undefined;
      if (scene.envelope?.body.type === 'PreVoteRequest') return { candidateId: scene.envelope.from };
      return lacksMajority(scene, reportedFacts, 'votes');
    },
  },
};
