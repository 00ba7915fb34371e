/** Text for terms and roles (§5.1): adopting a higher term, following a leader, and ignoring stale messages. */
import type { DescribedReport } from '../../history/describe/types.ts';
import { serverRef, richText, termRef } from '../core/parts.ts';
import { OBSOLETE_RESPONSE_REASON, disabledRuleNote } from '../core/phrases.ts';
import { type RuleNarrations, textFromFacts } from '../core/rule-templates.ts';
import { rejectionSentence, type OutcomeSentenceWriters, actionSentence } from '../core/sentence.ts';

const RULE_IDS = {
  termUpdate: 'TM-1',
  staleReply: 'TM-3',
  startAsFollower: 'RO-1',
  leaderRecognition: 'RO-2',
  heartbeats: 'AE-6',
} as const;

const LEAVE_ROLE_PHRASES = {
  follower: '',
  preCandidate: '',
  candidate: 'abandons its election and ',
  leader: 'steps down and ',
} as const;

export const TERM_SENTENCES = {
  boots: (_, me) =>
    actionSentence(
      RULE_IDS.startAsFollower,
      richText`${serverRef(me)} boots`,
      richText`${serverRef(me)} starts as a follower and waits to hear from a leader.`,
    ),
  adoptsTerm: ({ term, from, previousRole }, me) =>
    actionSentence(
      RULE_IDS.termUpdate,
      richText`${serverRef(me)} ${LEAVE_ROLE_PHRASES[previousRole]}moves to term ${termRef(term)}`,
      richText`${serverRef(me)} saw a higher term in a message from ${serverRef(from)}.`,
    ),
  followsLeader: ({ leader, term, previousRole }, me) =>
    actionSentence(
      previousRole === 'follower' ? RULE_IDS.heartbeats : RULE_IDS.leaderRecognition,
      richText`${serverRef(me)} ${LEAVE_ROLE_PHRASES[previousRole]}starts following ${serverRef(leader)}`,
      previousRole === 'preCandidate'
        ? richText`${serverRef(leader)} is the leader of term ${termRef(term)}, so ${serverRef(me)} stops collecting pre-votes.`
        : richText`${serverRef(leader)} is the leader of term ${termRef(term)}.`,
    ),
  ignores: (ignoredMessage, me, { ruleReports, rejectionReasonFor }) => {
    const messageNoun = ignoredMessage.rule === RULE_IDS.staleReply ? 'reply' : 'message';
    return rejectionSentence(
      ignoredMessage.rule,
      ruleReports.some(isTermAdoption)
        ? richText`${serverRef(me)} adopts the term in ${serverRef(ignoredMessage.from)}’s ${messageNoun} but otherwise ignores it`
        : richText`${serverRef(me)} ignores a ${messageNoun} from ${serverRef(ignoredMessage.from)}`,
      rejectionReasonFor(ignoredMessage, ignoredMessage.from),
    );
  },
} satisfies Partial<OutcomeSentenceWriters>;

/** Whether a rule's report says that the server adopted a message's higher term. */
const isTermAdoption = ({ rule, verdict, isViolated }: DescribedReport): boolean =>
  rule === RULE_IDS.termUpdate && verdict === 'tookEffect' && !isViolated;

/** The text for each rule id, built from the named values (facts) that the rule reported at server `me`. */
export const TERM_RULE_TEXT: RuleNarrations = {
  [RULE_IDS.termUpdate]: {
    whenApplied: textFromFacts(
      ['term', 'currentTerm', 'sender'],
      (me, term, previousTerm, sender) =>
        richText`${serverRef(sender)}’s message carries a higher term, so ${serverRef(me)} moves from term ${termRef(previousTerm)} to term ${termRef(term)} as a follower.`,
    ),
    whenDisabled: textFromFacts(
      ['sender', 'term', 'currentTerm'],
      (me, sender, term, currentTerm) =>
        richText`${serverRef(sender)}’s reply carries term ${termRef(term)}, but ${serverRef(me)} stays in term ${termRef(currentTerm)}. ${disabledRuleNote('ignoresTermOfReplies')}`,
    ),
    outcomesExplainedWhenDisabled: ['countsReplica', 'lowersNextIndex', 'ignores'],
  },
  [RULE_IDS.staleReply]: {
    whenRejected: textFromFacts(['term', 'currentTerm', 'sender'], (me, term, currentTerm, sender) =>
      term < currentTerm
        ? richText`${serverRef(me)} is already in term ${termRef(currentTerm)}, so it ignores ${serverRef(sender)}’s reply from term ${termRef(term)}.`
        : term > currentTerm
          ? richText`${serverRef(me)} is in term ${termRef(currentTerm)} and is no longer collecting pre-votes, so it ignores ${serverRef(sender)}’s pre-vote for term ${termRef(term)}.`
          : richText`${serverRef(me)} ignores ${serverRef(sender)}’s reply in term ${termRef(currentTerm)}, because the request is no longer pending.`,
    ),
    rejectionReasonInEventList: textFromFacts(['term', 'currentTerm'], (me, term, currentTerm) =>
      term < currentTerm
        ? richText`The reply is from term ${termRef(term)}, but ${serverRef(me)} is already in term ${termRef(currentTerm)}.`
        : OBSOLETE_RESPONSE_REASON,
    ),
    whenDisabled: textFromFacts(
      ['sender', 'term', 'currentTerm'],
      (me, sender, term, currentTerm) =>
        richText`${serverRef(sender)}’s reply is from term ${termRef(term)}, but ${serverRef(me)} counts it in term ${termRef(currentTerm)}. The check for stale replies is turned off.`,
    ),
    outcomesExplainedWhenDisabled: [
      'countsVote',
      'becomesLeader',
      'countsReplica',
      'lowersNextIndex',
      'ignores',
      'commits',
      'cannotCommitOlderTerm',
    ],
  },
  [RULE_IDS.startAsFollower]: {
    whenApplied: textFromFacts(
      ['currentTerm'],
      (me, term) => richText`${serverRef(me)} starts as a follower in term ${termRef(term)}.`,
    ),
  },
  [RULE_IDS.leaderRecognition]: {
    whenApplied: textFromFacts(
      ['term', 'leaderId'],
      (me, term, leader) =>
        richText`${serverRef(leader)} is the leader of term ${termRef(term)}, so ${serverRef(me)} becomes a follower again.`,
    ),
    whenRejected: textFromFacts(
      ['term', 'leaderId'],
      (me, term, leader) =>
        richText`${serverRef(leader)} and ${serverRef(me)} both claim to be the leader of term ${termRef(term)}, so ${serverRef(me)} does not accept ${serverRef(leader)}’s request.`,
    ),
    rejectionReasonInEventList: textFromFacts(
      ['term'],
      (me, term) => richText`${serverRef(me)} is itself the leader of term ${termRef(term)}.`,
    ),
  },
};
