/** What a server made of a question whether it would vote, and of an answer to it (diss. §9.6). */
import type { PreVoteRequest, PreVoteResponse } from '../../../raft/core/messages.ts';
import type { ServerId, Term } from '../../../raft/core/types.ts';
import type { Happening } from '../happening.ts';
import { type MessageDelivery, ignored, rejectionBy } from '../core/delivery.ts';
import { quorumGroupOf, groupField } from '../core/quorum-groups.ts';

export function preVoteHappenings(here: MessageDelivery, body: PreVoteRequest | PreVoteResponse): Happening[] {
  return body.type === 'PreVoteRequest' ? ofRequest(here, body) : ofResponse(here, body);
}

/** CQ-3: whoever hears a leader keeps silent; null where it does not. */
export function loyalTo(here: MessageDelivery, candidate: ServerId, term: Term): Happening | null {
  const loyal = rejectionBy(here, 'CQ-3');
  return loyal && { what: 'staysLoyal', candidate, term, leader: loyal.facts['leaderId'] ?? 0 };
}

function ofRequest(here: MessageDelivery, { candidateId: candidate, term }: PreVoteRequest): Happening[] {
  const loyal = loyalTo(here, candidate, term);
  if (loyal !== null) return [loyal];
  const refusal = rejectionBy(here, 'PV-2', 'RV-3');
  if (refusal === null) return [{ what: 'wouldVote', candidate, term }];
  return [{ what: 'refusesPreVote', candidate, term, rule: refusal.rule, facts: refusal.facts }];
}

function ofResponse(here: MessageDelivery, { voteGranted: granted }: PreVoteResponse): Happening[] {
  const count = here.fired.find(({ rule }) => rule === 'PV-4');
  const { role } = here.before.volatile;
  if (count === undefined || role.name !== 'preCandidate') return ignored(here);
  const { votes, needed } = count.facts as { votes: number; needed: number };
  const term = here.before.persistent.currentTerm + 1;
  const group = quorumGroupOf(here, count.facts);
  return [{ what: 'countsPreVote', from: here.from, granted, votes, needed, of: group.of, term, ...groupField(group) }];
}
