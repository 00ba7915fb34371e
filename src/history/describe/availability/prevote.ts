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

/** PV-1: an election timeout started a pre-vote; null if it did not. */
export function preCampaignHappenings({ before, after, at, since, fired }: SimEvent): Happening[] | null {
  const was = before!.volatile.role.name;
  if (was === 'leader' || !fired.some(({ rule }) => rule === 'PV-1')) return null;
  const previousTerm = before!.persistent.currentTerm;
  const term = after!.persistent.currentTerm;
  const asks: Happening = { what: 'asksFirst', term: previousTerm + 1, waited: at - since, was };
  // The only voter of a cluster needs no reply.
  return term > previousTerm
    ? [asks, { what: 'startsElection', term, waited: 0, again: false, preVoted: true }]
    : [asks];
}

export function preVoteRequestHappenings(
  here: MessageDelivery,
  { candidateId: candidate, term }: PreVoteRequest,
): Happening[] {
  const refusal = rejectionBy(here, 'PV-2') ?? here.fired.find(isVoteRejection);
  if (refusal === undefined) return [{ what: 'wouldVote', candidate, term }];
  return [{ what: 'refusesPreVote', candidate, term, rule: refusal.rule, facts: refusal.facts }];
}

export function preVoteResponseHappenings(
  here: MessageDelivery,
  { voteGranted: granted }: PreVoteResponse,
): Happening[] {
  const count = here.fired.find(({ rule }) => rule === 'PV-4');
  const { role } = here.before.volatile;
  if (count === undefined || role.name !== 'preCandidate') return ignoredMessageHappenings(here);
  const { votes, needed } = count.facts as { votes: number; needed: number };
  const term = here.before.persistent.currentTerm + 1;
  const group = quorumGroupOf(here, count.facts);
  return [{ what: 'countsPreVote', from: here.from, granted, votes, needed, of: group.of, term, ...groupField(group) }];
}

const asked = onMessage('PreVoteRequest', ({ candidateId, term }) => ({ candidateId, term }));

export const PREVOTE_READERS: RuleReaders = {
  'PV-1': { acted: ({ before }) => ({ term: before.persistent.currentTerm + 1 }) },
  'PV-2': {
    acted: (scene, reported) => asked(scene, reported) ?? silentLeader(scene, reported),
    refused: senderFactReader('candidateId'),
    broken: onMessage('PreVoteRequest', ({ candidateId, term }, scene) => {
      const { currentTerm, votedFor } = scene.before.persistent;
      const free = term > currentTerm || rules.mayVote(votedFor, candidateId);
      return didRuleAct(scene, 'PV-2') && !free ? { candidateId, votedFor, term } : undefined;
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
    broken: (scene, reported) => {
      if (!didRuleAct(scene, 'PV-4')) return undefined;
      if (scene.envelope?.body.type === 'PreVoteRequest') return { candidateId: scene.envelope.from };
      return lacksMajority(scene, reported, 'votes');
    },
  },
};
