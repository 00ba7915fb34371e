/** Text for RequestVote at the voter (§5.2, §5.4.1). */
import { S, say, T } from '../core/parts.ts';
import { ALREADY_VOTED_REASON, logEnd, OLD_TERM_REASON, ruleIsOff, serverOrItself } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const VOTER_SENTENCES = {
  votes: ({ candidate, term, again: isRepeat }, me) =>
    isRepeat
      ? solidMarkSentence(
          'RV-2',
          say`${S(me)} repeats its vote for ${S(candidate)}`,
          say`${S(me)} has already voted for ${S(candidate)} in term ${T(term)}.`,
        )
      : solidMarkSentence(
          'RV-3',
          say`${S(me)} votes for ${S(candidate)}`,
          // A server that restarted with data loss may have voted before, so the text says only what it has on record.
          say`${S(me)} has no record of another vote in term ${T(term)}, and ${S(candidate)}'s log is at least as up-to-date as its own.`,
        ),
  deniesVote: (rejection, me, { reasonFor }) =>
    hollowMarkSentence(
      rejection.rule,
      say`${S(me)} rejects ${S(rejection.candidate)}'s RequestVote`,
      reasonFor(rejection, rejection.candidate),
    ),
} satisfies Partial<SentenceWriters>;

const LOG_END_FACTS = ['candidateId', 'lastLogTerm', 'lastLogIndex', 'ownLastLogTerm', 'ownLastLogIndex'] as const;

/**
 * The text for each rule id: when the rule applies (`acted`), when it rejects something (`refused`) and when it is
 * turned off (`broken`). A template names the reported values that it needs, and `me` is the server. `reason` explains
 * a rejection in the Events list. `rejectionCauses` are the kinds of earlier event that can explain a rejection.
 * `decidedHappenings` are the kinds of event that show the `broken` text as their reason.
 */
export const VOTER_RULE_TEXT: RuleNarrations = {
  'RV-1': {
    refused: template(
      ['term', 'currentTerm', 'candidateId'],
      (me, term, currentTerm, candidate) =>
        say`${S(me)} is already in term ${T(currentTerm)}, so it rejects ${S(candidate)}'s RequestVote for term ${T(term)}.`,
    ),
    reason: OLD_TERM_REASON,
    rejectionCauses: ['adoptsTerm', 'startsElection'],
  },
  'RV-2': {
    acted: template(
      ['candidateId', 'term'],
      (me, candidate, term) =>
        say`${S(me)} has no record of voting for another candidate in term ${T(term)}, so it is free to vote for ${S(candidate)}.`,
    ),
    refused: template(
      ['votedFor', 'term', 'candidateId'],
      (me, votedFor, term, candidate) =>
        say`${S(me)} has already voted for ${serverOrItself(me, votedFor)} in term ${T(term)}, so it rejects ${S(candidate)}'s RequestVote.`,
    ),
    reason: ALREADY_VOTED_REASON,
    rejectionCauses: ['votes', 'startsElection'],
    broken: template(
      ['candidateId', 'votedFor', 'term'],
      (me, candidate, votedFor, term) =>
        say`${S(me)} has already voted for ${serverOrItself(me, votedFor)} in term ${T(term)}, but it also votes for ${S(candidate)}. ${ruleIsOff('votesTwice')}`,
    ),
    decidedHappenings: ['votes'],
  },
  'RV-3': {
    acted: template(LOG_END_FACTS, (me, candidate, term, index, ownTerm, ownIndex) => {
      const logComparison =
        term === ownTerm && index === ownIndex
          ? say`${S(candidate)}'s log ${logEnd(index, term)}, just like ${S(me)}'s`
          : say`${S(candidate)}'s log ${logEnd(index, term)} and ${S(me)}'s log ${logEnd(ownIndex, ownTerm)}`;
      return say`${logComparison}, so ${S(candidate)} satisfies the election restriction.`;
    }),
    refused: template(
      LOG_END_FACTS,
      (me, candidate, term, index, ownTerm, ownIndex) =>
        say`${S(candidate)}'s log ${logEnd(index, term)}, but ${S(me)}'s log ${logEnd(ownIndex, ownTerm)}, so ${S(me)} will not vote for ${S(candidate)}.`,
    ),
    reason: template(
      ['sender', 'lastLogTerm', 'lastLogIndex', 'ownLastLogTerm', 'ownLastLogIndex'],
      (me, candidate, term, index, ownTerm, ownIndex) =>
        term === ownTerm
          ? say`Both logs end in the same term, but ${S(candidate)}'s ends at index ${index} and ${S(me)}'s ends at index ${ownIndex}.`
          : term === 0
            ? say`${S(candidate)}'s log is empty, so it is less up-to-date than ${S(me)}'s, which ends in term ${T(ownTerm)}.`
            : say`${S(candidate)}'s log ends in term ${T(term)}, so it is less up-to-date than ${S(me)}'s, which ends in term ${T(ownTerm)}.`,
    ),
    rejectionCauses: ['stores', 'appendsCommand'],
    broken: [
      ...template(
        LOG_END_FACTS,
        (me, candidate, term, index, ownTerm, ownIndex) =>
          say`${S(candidate)}'s log ${logEnd(index, term)}, so it is less up-to-date than ${S(me)}'s, which ${logEnd(ownIndex, ownTerm)}. The check that would prevent this vote is turned off.`,
      ),
      ...template(
        ['candidateId'],
        (me, candidate) =>
          say`${S(candidate)}'s log is at least as up-to-date as ${S(me)}'s, but ${S(me)} denies its vote. The standard rule for comparing logs is turned off.`,
      ),
    ],
    decidedHappenings: ['votes', 'deniesVote', 'wouldVote', 'deniesPreVote'],
  },
  'RV-4': {
    acted: template(
      ['candidateId', 'term'],
      (me, candidate, term) =>
        say`${S(me)} writes its vote for term ${T(term)} to disk before it replies to ${S(candidate)}.`,
    ),
  },
  'RV-5': {
    acted: template(
      ['candidateId'],
      (me, candidate) => say`${S(me)} granted its vote to ${S(candidate)}, so it resets its election timer.`,
    ),
    refused: template(
      ['candidateId'],
      (me, candidate) =>
        say`${S(me)} did not vote for ${S(candidate)}, so this RequestVote does not reset its election timer.`,
    ),
    broken: template(
      [],
      (me) => say`${S(me)} denies its vote but still resets its election timer. ${ruleIsOff('timerHearsRefusals')}`,
    ),
  },
};
