/** Text for AppendEntries at a follower (§5.3). */
import type { Index, ServerId } from '../../raft/core/types.ts';
import { plural } from '../../sim/util/english.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import { entries, OLD_TERM_REASON, RULE_IS_OFF, rejectionConclusionText } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const FOLLOWER_SENTENCES = {
  hearsHeartbeat: ({ leader, term, untimed }, me) =>
    solidMarkSentence(
      'AE-6',
      say`${S(me)} hears ${S(leader)}`,
      untimed
        ? say`${S(leader)} leads term ${T(term)}. ${S(me)} is no voter, so it has no timer to restart.`
        : say`${S(leader)} leads term ${T(term)}, so the timer starts anew.`,
    ),
  stores: ({ first, last }, me) =>
    solidMarkSentence(
      'AE-4',
      say`${S(me)} stores ${entries(first, last)}`,
      first === 1
        ? say`Nothing comes before entry 1, so it always fits.`
        : say`Entry ${first - 1} matches, so ${entries(first, last)} can follow.`,
    ),
  hasAlready: ({ last }, me) =>
    solidMarkSentence(
      'AE-8',
      say`${S(me)} adds nothing to its log`,
      last === 0 ? say`The append brings no entry.` : say`It has everything up to ${last} already.`,
    ),
  refusesEntries: (h, me, { reasonFor }) =>
    hollowMarkSentence(
      h.rule,
      say`${S(me)} refuses the ${h.rule === 'SN-4' ? 'snapshot' : 'append'} from ${S(h.leader)}`,
      reasonFor(h, h.leader),
    ),
  removes: ({ first, last, terms }, me) =>
    solidMarkSentence(
      'AE-3',
      say`${S(me)} removes its ${entries(first, last)}`,
      say`Entry ${first} of term ${T(terms[0] ?? 0)} conflicts with what the leader sends.`,
    ),
  learnsCommit: ({ first, last, leader }, me) =>
    solidMarkSentence(
      'AE-5',
      say`${S(me)} learns that ${entries(first, last)} ${plural(last - first + 1, 'is', 'are')} committed`,
      say`${S(leader)} says so, and its message fits the log.`,
    ),
} satisfies Partial<SentenceWriters>;

/** The headline of a deposed leader that deletes entries in the same event. */
export const stepsDownAndRemoves = (me: ServerId, first: Index, last: Index): RichText =>
  say`${S(me)} steps down and removes its ${entries(first, last)}`;

/** The headline of a follower that advances commitIndex against a rule. */
export const treatsAsCommitted = (me: ServerId, first: Index, last: Index): RichText =>
  say`${S(me)} treats ${entries(first, last)} as committed`;

export const FOLLOWER_RULE_TEXT: RuleNarrations = {
  'AE-1': {
    refused: template(
      ['term', 'currentTerm', 'leaderId'],
      (me, term, now, leader) =>
        say`${S(leader)} writes in term ${T(term)}, but ${S(me)} is in term ${T(now)}. So ${S(me)} refuses, and restarts no election timer.`,
    ),
    reason: OLD_TERM_REASON,
    rejectedAfter: ['adoptsTerm', 'startsElection'],
    broken: template(
      ['leaderId', 'term', 'currentTerm'],
      (me, leader, term, now) =>
        say`${S(leader)} writes in term ${T(term)}, but ${S(me)} is in term ${T(now)}. The rule that refuses this is off.`,
    ),
    decides: [
      'followsLeader',
      'hearsHeartbeat',
      'refusesEntries',
      'stores',
      'hasAlready',
      'removes',
      'learnsCommit',
      'ignores',
    ],
  },
  'AE-2': {
    acted: [
      ...template(['prevLogIndex', 'lastIncludedIndex'], (me, index, covered) =>
        index === 0
          ? say`Entry 1 lies in ${S(me)}'s snapshot, which covers all up to ${covered}. So it fits.`
          : say`Entry ${index} lies in ${S(me)}'s snapshot, which covers all up to ${covered}. So it matches.`,
      ),
      ...template(['prevLogIndex', 'prevLogTerm'], (me, index, term) =>
        index === 0
          ? say`Nothing comes before entry 1. So it always fits.`
          : say`Entry ${index} must be of term ${T(term)}, and ${S(me)}'s is. So ${S(me)} says yes.`,
      ),
    ],
    refused: template(['prevLogIndex', 'prevLogTerm', 'ownTerm', 'ownLastIndex'], (me, index, term, ownTerm, ownLast) =>
      index > ownLast
        ? say`Entry ${index} must be of term ${T(term)}, but ${S(me)}'s log ${ownLast === 0 ? 'is empty' : say`ends at ${ownLast}`}. ${rejectionConclusionText(me)}`
        : say`Entry ${index} must be of term ${T(term)}, but ${S(me)}'s is of term ${T(ownTerm)}. ${rejectionConclusionText(me)}`,
    ),
    reason: template(['prevLogIndex', 'prevLogTerm', 'ownTerm', 'ownLastIndex'], (_, index, term, ownTerm, ownLast) =>
      index > ownLast
        ? say`It has nothing at ${index} to build on.`
        : say`Its entry ${index} is from term ${T(ownTerm)}, not from term ${T(term)}.`,
    ),
    rejectedAfter: ['stores', 'removes', 'takesCommand'],
    broken: [
      ...template(
        ['prevLogIndex', 'prevLogTerm', 'ownTerm'],
        (me, index, term, ownTerm) =>
          say`Entry ${index} must be of term ${T(term)}, but ${S(me)}'s is of term ${T(ownTerm)}. The rule that refuses this is off.`,
      ),
      ...template(
        ['prevLogIndex', 'prevLogTerm', 'ownLastIndex'],
        (me, index, term, last) =>
          say`Entry ${index} must be of term ${T(term)}, but ${S(me)}'s log ${last === 0 ? 'is empty' : say`ends at ${last}`}. The rule that refuses this is off.`,
      ),
    ],
    decides: ['hearsHeartbeat', 'stores', 'hasAlready', 'removes', 'learnsCommit'],
  },
  'AE-3': {
    acted: template(['from', 'to'], (me, from, to) =>
      from === to
        ? say`${S(me)}'s entry ${from} conflicts with the leader's. So it goes.`
        : say`${S(me)}'s entry ${from} conflicts with the leader's. So ${entries(from, to)} go.`,
    ),
    broken: [
      ...template(
        ['kept'],
        (me, kept) => say`${S(me)} keeps its own entry ${kept}, which conflicts. The rule that removes it is off.`,
      ),
      ...template(
        ['from'],
        (me, from) =>
          say`${S(me)} deletes all from entry ${from} on, though that one does not conflict. ${RULE_IS_OFF}`,
      ),
    ],
    decides: ['hearsHeartbeat', 'stores', 'hasAlready', 'removes', 'learnsCommit'],
  },
  'AE-4': {
    acted: template(
      ['from', 'to'],
      (me, from, to) => say`${S(me)} lacks ${entries(from, to)}. So it appends ${from === to ? 'it' : 'them'}.`,
    ),
    broken: template(
      ['from'],
      (me, from) => say`${S(me)} held entry ${from} already, and appends it anew. The rule that lets it stay is off.`,
    ),
  },
  'AE-5': {
    acted: template(['leaderCommit', 'commitIndex'], (me, leaderCommit, commitIndex) =>
      leaderCommit === commitIndex
        ? say`leaderCommit is ${leaderCommit}. So ${S(me)}'s commitIndex follows.`
        : say`leaderCommit is ${leaderCommit}, but only ${commitIndex} is verified. So ${S(me)}'s commitIndex becomes ${commitIndex}.`,
    ),
    broken: template(['verified', 'commitIndex'], (me, verified, commitIndex) =>
      verified === 0
        ? say`No entry is verified, but ${S(me)}'s commitIndex becomes ${commitIndex}. ${RULE_IS_OFF}`
        : say`Only ${verified} is verified, but ${S(me)}'s commitIndex becomes ${commitIndex}. ${RULE_IS_OFF}`,
    ),
    decides: ['learnsCommit'],
  },
  'AE-8': {
    acted: template(
      ['from', 'to'],
      (me, from, to) => say`${S(me)} holds ${entries(from, to)} already. So its log stays as it is.`,
    ),
    broken: template(
      ['kept'],
      (me, kept) => say`${S(me)} holds another entry ${kept}, and keeps it. The rule that removes it is off.`,
    ),
  },
};
