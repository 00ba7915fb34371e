/** Text for terms and roles (§5.1): adopting a higher term, following a leader, and ignoring stale messages. */
import type { RuleReport } from '../../history/describe/types.ts';
import { S, say, T } from '../core/parts.ts';
import { OBSOLETE_RESPONSE_REASON, RULE_IS_OFF, rejectionConclusionText } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const TERM_SENTENCES = {
  boots: (_, me) =>
    solidMarkSentence('RO-1', say`${S(me)} boots`, say`It starts as a follower and waits for a leader.`),
  adoptsTerm: ({ term, from, was }, me) =>
    was === 'follower' || was === 'preCandidate'
      ? solidMarkSentence(
          'TM-1',
          say`${S(me)} enters term ${T(term)}`,
          say`A message from ${S(from)} carries that term.`,
        )
      : solidMarkSentence(
          'TM-1',
          say`${S(me)} sees term ${T(term)}, so it steps down`,
          say`A message from ${S(from)} ends its ${was === 'leader' ? 'leadership' : 'election'}.`,
        ),
  followsLeader: ({ leader, term, was }, me) =>
    solidMarkSentence(
      was === 'follower' ? 'AE-6' : 'RO-2',
      was === 'candidate' ? say`${S(me)} gives up its election` : say`${S(me)} follows ${S(leader)}`,
      was === 'preCandidate'
        ? say`${S(leader)} leads term ${T(term)}, so ${S(me)} no longer asks who would vote for it.`
        : say`${S(leader)} leads term ${T(term)}.`,
    ),
  ignores: (h, me, { fired, reasonFor }) =>
    hollowMarkSentence(
      h.rule,
      fired.some(adoptsTerm)
        ? say`${S(me)} takes only the term from ${S(h.from)}'s message`
        : say`${S(me)} ignores a message from ${S(h.from)}`,
      reasonFor(h, h.from),
    ),
} satisfies Partial<SentenceWriters>;

const adoptsTerm = ({ rule, verdict, off }: RuleReport): boolean => rule === 'TM-1' && verdict === 'acted' && !off;

export const TERM_RULE_TEXT: RuleNarrations = {
  'TM-1': {
    acted: template(
      ['term', 'currentTerm', 'sender'],
      (me, term, was, sender) =>
        say`${S(sender)}'s message is of term ${T(term)}, ${S(me)} is in term ${T(was)}. So ${S(me)} enters term ${T(term)} as a follower.`,
    ),
    broken: template(
      ['sender', 'term', 'currentTerm'],
      (me, sender, term, now) =>
        say`${S(sender)} answers from term ${T(term)}, but ${S(me)} stays in term ${T(now)}. ${RULE_IS_OFF}`,
    ),
    decides: ['countsCopy', 'stepsBack', 'ignores'],
  },
  'TM-3': {
    refused: template(['term', 'currentTerm', 'sender'], (me, term, now, sender) =>
      term < now
        ? say`${S(sender)}'s answer is of term ${T(term)}, ${S(me)} is in term ${T(now)}. So ${S(me)} drops it.`
        : term > now
          ? say`${S(sender)}'s yes is for term ${T(term)}, but ${S(me)} is in term ${T(now)} and asks no more. So ${S(me)} drops it.`
          : say`${S(sender)} answers what ${S(me)} no longer asks in term ${T(now)}. So ${S(me)} drops it.`,
    ),
    reason: template(['term', 'currentTerm'], (_, term, now) =>
      term < now ? say`It is an answer from an earlier term, ${T(term)}.` : OBSOLETE_RESPONSE_REASON,
    ),
    broken: template(
      ['sender', 'term', 'currentTerm'],
      (me, sender, term, now) =>
        say`${S(sender)}'s answer is of term ${T(term)}, but ${S(me)} counts it in term ${T(now)}. ${RULE_IS_OFF}`,
    ),
    decides: ['countsVote', 'becomesLeader', 'countsCopy', 'stepsBack', 'ignores', 'commits', 'mustNotCommit'],
  },
  'RO-1': { acted: template(['currentTerm'], (me, term) => say`${S(me)} starts as a follower in term ${T(term)}.`) },
  'RO-2': {
    acted: template(
      ['term', 'leaderId'],
      (me, term, leader) => say`${S(leader)} leads term ${T(term)}. So ${S(me)} no longer wants to lead, and follows.`,
    ),
    refused: template(
      ['term', 'leaderId'],
      (me, term, leader) =>
        say`${S(leader)} says it leads term ${T(term)}, but ${S(me)} leads as well. ${rejectionConclusionText(me)}`,
    ),
    reason: template(['term'], (_, term) => say`It leads term ${T(term)} itself.`),
  },
};
