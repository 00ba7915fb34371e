/** Text for leader stickiness (§6, diss. §4.2.3). */
import type { ServerId } from '../../raft/core/types.ts';
import { formatSpan } from '../core/numbers.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import { ruleIsOff } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const STICKINESS_SENTENCES = {
  // `leader` is 0 if the server knows no leader and is waiting for a possible lease to expire (LL-2).
  ignoresCandidate: ({ candidate, leader }, me) =>
    hollowMarkSentence(
      'CQ-3',
      say`${S(me)} ignores ${S(candidate)}'s RequestVote`,
      leader === 0
        ? say`${S(me)} must wait before voting, because a leader may still hold a lease that depends on ${S(me)}.`
        : say`${whyNoOtherLeader(me, leader)}, so leader stickiness applies.`,
    ),
  // `isForced` means that the user fired the timer, so the time waited is not meaningful.
  losesLeaderContact: ({ leader, waited: waitTime, rule }, me, { isForced }) =>
    leader === 0
      ? solidMarkSentence(
          rule,
          say`${S(me)} is free to vote again`,
          isForced
            ? minimumTimeoutExpired(me)
            : say`${S(me)} has waited ${formatSpan(waitTime)} in case a leader still held a lease.`,
        )
      : solidMarkSentence(
          rule,
          say`${S(me)} is free to vote for a new leader`,
          isForced
            ? minimumTimeoutExpired(me)
            : say`${S(me)} has not heard from ${S(leader)} for ${formatSpan(waitTime)}.`,
        ),
} satisfies Partial<SentenceWriters>;

const minimumTimeoutExpired = (me: ServerId): RichText =>
  say`${S(me)}'s waiting period (the minimum election timeout) has ended.`;

/**
 * Returns a clause that says why a server won't vote. `leader` is 0 if the server is waiting out a possible lease
 * (LL-2).
 */
export function whyNoOtherLeader(me: ServerId, leader: ServerId): RichText {
  if (me === leader) return say`${S(me)} is the leader`;
  return leader === 0
    ? say`${S(me)} is waiting in case a leader still holds a lease`
    : say`${S(me)} has recently heard from its leader, ${S(leader)}`;
}

/** The rule text for when the minimum election timeout has passed since a server heard from its leader. */
export const LEADER_SILENT = template(['leaderId'], (me, leader) =>
  leader === 0
    ? say`${S(me)} is no longer waiting for a lease to expire, so it is free to vote again.`
    : say`${S(me)} has not heard from ${S(leader)} recently, so it is free to vote for a new leader.`,
);

/**
 * The text for each rule id: when the rule applies (`acted`), when it rejects something (`refused`) and when it is
 * turned off (`broken`). A template names the reported values that it needs, and `me` is the server.
 * `decidedHappenings` are the kinds of event that show the `broken` text as their reason.
 */
export const STICKINESS_RULE_TEXT: RuleNarrations = {
  'CQ-3': {
    acted: LEADER_SILENT,
    refused: template(
      ['leaderId', 'currentTerm', 'candidateId', 'term'],
      (me, leader, currentTerm, candidate, term) =>
        say`${whyNoOtherLeader(me, leader)}, so it stays in term ${T(currentTerm)} and ignores ${S(candidate)}'s RequestVote for term ${T(term)}.`,
    ),
    broken: template(
      ['candidateId', 'leaderId'],
      (me, candidate, leader) =>
        say`${leader === 0 ? 'A leader' : S(leader)} sent TimeoutNow to ${S(candidate)}, but ${S(me)} ignores ${S(candidate)}'s RequestVote. ${ruleIsOff('ignoresSuccessor')}`,
    ),
    decidedHappenings: ['ignoresCandidate'],
  },
};
