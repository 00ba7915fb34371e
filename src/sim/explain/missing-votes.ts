/** Why a candidate does not have a vote, or the yes that it asks for before it starts a term (PV-1). */
import { configurationOf, decidersIn, isDecider } from '../../raft/configuration.ts';
import { lastIndex, lastTerm } from '../../raft/log.ts';
import { hearsLeader } from '../../raft/loyalty.ts';
import { rules as published } from '../../raft/rules.ts';
import type { Term } from '../../raft/types.ts';
import { isEnough } from '../../raft/quorum.ts';
import { messageTerm } from '../message-kind.ts';
import type { Node } from '../node.ts';
import type { Micros } from '../types.ts';
import { nodeOf, type World } from '../world.ts';
import { nothing, type Reason, underWay, writing } from './missing.ts';
import { agreementAt } from '../connectivity.ts';
import { isCut, speaksTo } from './reach.ts';
import type { Candidacy, MissingVote, WhyNoVote } from './types.ts';

/** How a server stands that wants to be elected; nothing of the others. */
export function candidacyOf(world: World, node: Node): readonly Candidacy[] {
  const { role } = node.server.volatile;
  if (node.status !== 'up' || role.name === 'follower' || role.name === 'leader') return [];
  const asksFirst = role.name === 'preCandidate';
  const term = node.server.persistent.currentTerm + (asksFirst ? 1 : 0);
  const members = configurationOf(node.server, world.options);
  const asked = decidersIn(members);
  const missing = asked.flatMap((id): MissingVote[] => {
    const voter = nodeOf(world, id);
    if (id === node.id || role.votes[id] === 1) return [];
    const { persistent, volatile } = voter.server;
    const votedFor = persistent.currentTerm === term ? persistent.votedFor : 0;
    const why = asksFirst
      ? whyNoYes(world, node, voter, term, role.votes[voter.id] === 2)
      : whyNoVote(world, node, voter, term);
    return [{ server: voter.id, ...why, votedFor, leader: volatile.leaderId }];
  });
  const voted = role.votes.flatMap((vote, id) => (vote === 1 ? [id] : []));
  const { agreed: votes, needed, group } = agreementAt(world, node, voted);
  const possible = missing.filter(({ because, at }) => !NEVER.has(because) || at < Infinity).map((one) => one.server);
  const mayWin = isEnough(agreementAt(world, node, [...voted, ...possible]));
  const own = isDecider(members, node.id) ? {} : { isNoVoter: true as const };
  return [{ server: node.id, asksFirst, term, votes, needed, ...(group && { group }), ...own, mayWin, missing }];
}
/** No vote comes from them unless something changes. */
const NEVER: ReadonlySet<WhyNoVote> = new Set<WhyNoVote>([
  ...(['down', 'paused', 'cut', 'unheard', 'newerTerm', 'votedFor', 'log', 'logRuleOff'] as const),
  ...(['votedUnheard', 'voteLost', 'lost', 'loyal', 'unanswered', 'saidNo'] as const),
]);

function whyNoVote(world: World, candidate: Node, node: Node, term: Term): Reason<WhyNoVote> {
  const answer = underWay(world, node, candidate, ({ body }) => {
    return body.type === 'RequestVoteResponse' && body.voteGranted && body.term === term;
  });
  if (answer !== null) return { because: 'answerOnItsWay', at: answer };
  if (node.status !== 'up') return nothing(node.status);
  const own = node.server.persistent;
  if (own.currentTerm === term && own.votedFor === candidate.id)
    return isCut(world, node.id, candidate.id)
      ? nothing('votedUnheard')
      : (writing(world, node, 0) ?? nothing('voteLost'));
  return whyNever(world, candidate, node, term) ?? whyNotYet(world, candidate, node, term, 'RequestVoteRequest');
}

function whyNoYes(world: World, asker: Node, node: Node, term: Term, saidNo: boolean): Reason<WhyNoVote> {
  const answer = underWay(world, node, asker, ({ body }) => {
    return body.type === 'PreVoteResponse' && body.voteGranted && body.term === term;
  });
  if (answer !== null) return { because: 'answerOnItsWay', at: answer };
  if (node.status !== 'up') return nothing(node.status);
  const never = whyNever(world, asker, node, term);
  if (never !== null) return never;
  return saidNo ? nothing('saidNo') : whyNotYet(world, asker, node, term, 'PreVoteRequest');
}

/** What keeps `node` from voting for the candidate in `term`, as things stand; null for nothing. */
function whyNever(world: World, candidate: Node, node: Node, term: Term): Reason<WhyNoVote> | null {
  const { rules } = world.options;
  const own = node.server.persistent;
  const { log } = candidate.server.persistent;
  if (isCut(world, candidate.id, node.id)) return nothing('cut');
  if (own.currentTerm > term) return nothing('newerTerm');
  const loyal = loyalUntil(world, candidate, node, term);
  if (loyal !== null) return { because: 'loyal', at: loyal };
  if (own.currentTerm === term && !rules.mayVote(own.votedFor, candidate.id)) return nothing('votedFor');
  const ends = [lastTerm(log), lastIndex(log), lastTerm(own.log), lastIndex(own.log)] as const;
  if (!rules.upToDate(...ends)) return nothing(published.upToDate(...ends) ? 'logRuleOff' : 'log');
  return isCut(world, node.id, candidate.id) ? nothing('unheard') : null;
}

function whyNotYet(
  world: World,
  candidate: Node,
  node: Node,
  term: Term,
  type: 'RequestVoteRequest' | 'PreVoteRequest',
): Reason<WhyNoVote> {
  const request = underWay(world, candidate, node, (envelope) => {
    return envelope.body.type === type && messageTerm(envelope) === term;
  });
  if (request !== null) return { because: 'onItsWay', at: request };
  const asks = writing(world, candidate, 0);
  if (asks !== null) return { because: 'notAsked', at: asks.at };
  // Who hears a leader may have let the request pass (CQ-3).
  return nothing(world.options.stickiness === true ? 'unanswered' : 'lost');
}

/** PV-2, CQ-3: until when the server wants no other leader; Infinity while it goes on hearing its own, null if it would. */
function loyalUntil(world: World, candidate: Node, node: Node, term: Term): Micros | null {
  const { preVote, stickiness } = world.options;
  const asksFirst = candidate.server.volatile.role.name === 'preCandidate';
  if (stickiness !== true && !(asksFirst && preVote === true)) return null;
  const forced = underWay(world, candidate, node, ({ body }) => {
    return body.type === 'RequestVoteRequest' && body.transfer === true && body.term === term;
  });
  if (forced !== null) return null;
  const { persistent, volatile } = node.server;
  if (!hearsLeader(node.server)) {
    return asksFirst && persistent.currentTerm === term && volatile.leaderId !== 0 ? Infinity : null;
  }
  return world.manual || isLedStill(world, node) ? Infinity : node.silence.deadline;
}

/** Whether the leader that the server hears goes on speaking to it. */
export function isLedStill(world: World, node: Node): boolean {
  const { leaderId } = node.server.volatile;
  if (leaderId === 0 || leaderId === node.id) return leaderId === node.id;
  const leader = nodeOf(world, leaderId);
  const leads = leader.status === 'up' && speaksTo(world, leader, node.id);
  return (
    leads &&
    leader.server.persistent.currentTerm === node.server.persistent.currentTerm &&
    !isCut(world, leaderId, node.id)
  );
}
