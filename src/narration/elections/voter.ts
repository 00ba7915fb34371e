/** Text for RequestVote at the voter (§5.2, §5.4.1). */
import { S, say, T } from '../core/parts.ts';
import {
  ALREADY_VOTED_REASON,
  logEnd,
  OLD_TERM_REASON,
  RULE_IS_OFF,
  rejectionConclusionText,
} from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const VOTER_SENTENCES = {
  votes: ({ candidate, term, again }, me) =>
    again
      ? solidMarkSentence(
          'RV-2',
          say`${S(me)} repeats its vote for ${S(candidate)}`,
          say`It already voted for ${S(candidate)} in term ${T(term)}.`,
        )
      : solidMarkSentence(
          'RV-3',
          say`${S(me)} votes for ${S(candidate)}`,
          say`It remembers no other vote, and ${S(candidate)}'s log is at least as up to date.`,
        ),
  refusesVote: (h, me, { reasonFor }) =>
    hollowMarkSentence(h.rule, say`${S(me)} refuses ${S(h.candidate)}`, reasonFor(h, h.candidate)),
} satisfies Partial<SentenceWriters>;

export const VOTER_RULE_TEXT: RuleNarrations = {
  'RV-1': {
    refused: template(
      ['term', 'currentTerm', 'candidateId'],
      (me, term, now, candidate) =>
        say`${S(candidate)} asks for term ${T(term)}, but ${S(me)} is in term ${T(now)}. ${rejectionConclusionText(me)}`,
    ),
    reason: OLD_TERM_REASON,
    rejectedAfter: ['adoptsTerm', 'startsElection'],
  },
  'RV-2': {
    acted: template(
      ['candidateId', 'term'],
      (me, candidate, term) =>
        say`${S(me)}'s votedFor names nobody else in term ${T(term)}. So ${S(candidate)} may have its vote.`,
    ),
    refused: template(
      ['votedFor', 'term', 'candidateId'],
      (me, votedFor, term, candidate) =>
        say`${S(candidate)} asks for a vote in term ${T(term)}, but ${S(me)} voted for ${me === votedFor ? 'itself' : S(votedFor)}. ${rejectionConclusionText(me)}`,
    ),
    reason: ALREADY_VOTED_REASON,
    rejectedAfter: ['votes', 'startsElection'],
    broken: template(['candidateId', 'votedFor', 'term'], (me, candidate, votedFor, term) =>
      me === votedFor
        ? say`${S(me)} voted for itself in term ${T(term)}, and now votes for ${S(candidate)}. ${RULE_IS_OFF}`
        : say`${S(me)} voted for ${S(votedFor)} in term ${T(term)}, and now votes for ${S(candidate)}. ${RULE_IS_OFF}`,
    ),
    decides: ['votes'],
  },
  'RV-3': {
    acted: template(
      ['candidateId', 'lastLogTerm', 'lastLogIndex', 'ownLastLogTerm', 'ownLastLogIndex'],
      (me, candidate, term, index, ownTerm, ownIndex) =>
        say`${S(candidate)}'s log ${logEnd(index, term)}, ${S(me)}'s ${logEnd(ownIndex, ownTerm)}. That is up-to-date enough.`,
    ),
    refused: template(
      ['candidateId', 'lastLogTerm', 'lastLogIndex', 'ownLastLogTerm', 'ownLastLogIndex'],
      (me, candidate, term, index, ownTerm, ownIndex) =>
        say`${S(candidate)}'s log ${logEnd(index, term)}, but ${S(me)}'s ${logEnd(ownIndex, ownTerm)}. ${rejectionConclusionText(me)}`,
    ),
    reason: template(
      ['sender', 'lastLogTerm', 'lastLogIndex', 'ownLastLogTerm', 'ownLastLogIndex'],
      (me, candidate, term, index, ownTerm, ownIndex) =>
        term === ownTerm
          ? say`${S(candidate)}'s log ends at entry ${index}, ${S(me)}'s at entry ${ownIndex}.`
          : say`${S(candidate)}'s log ${term === 0 ? 'is empty' : say`ends in term ${T(term)}`}, ${S(me)}'s ends in term ${T(ownTerm)}.`,
    ),
    rejectedAfter: ['stores', 'takesCommand'],
    broken: [
      ...template(
        ['candidateId', 'lastLogTerm', 'lastLogIndex', 'ownLastLogTerm', 'ownLastLogIndex'],
        (me, candidate, term, index, ownTerm, ownIndex) =>
          say`${S(candidate)}'s log ${logEnd(index, term)}, but ${S(me)}'s ${logEnd(ownIndex, ownTerm)}. The rule against this vote is off.`,
      ),
      ...template(
        ['candidateId'],
        (me, candidate) =>
          say`${S(candidate)}'s log is as up to date as ${S(me)}'s. The rule that this is enough is off.`,
      ),
    ],
    decides: ['votes', 'refusesVote', 'wouldVote', 'refusesPreVote'],
  },
  'RV-4': {
    acted: template(
      ['candidateId', 'term'],
      (me, candidate, term) =>
        say`${S(me)}'s yes to ${S(candidate)} waits until its disk holds the vote of term ${T(term)}.`,
    ),
  },
  'RV-5': {
    acted: template(
      ['candidateId'],
      (me, candidate) => say`${S(me)} has voted for ${S(candidate)}. So its election timer starts anew.`,
    ),
    refused: template(
      ['candidateId'],
      (me, candidate) => say`${S(me)} does not vote for ${S(candidate)}. That restarts no election timer.`,
    ),
    broken: template([], (me) => say`${S(me)} refuses, but its election timer starts anew. ${RULE_IS_OFF}`),
  },
};
