/** Text for persistence (Figure 2): disk writes, and what a server recovers after a crash. */
import type { EventRow } from '../../history/describe/types.ts';
import type { Index } from '../../raft/core/types.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import { RULE_IS_OFF } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const PERSISTENCE_SENTENCES = {
  writesDisk: ({ last }, me) =>
    solidMarkSentence(
      'PS-3',
      say`${S(me)} finishes a disk write`,
      last === 0
        ? say`A crash can no longer lose what it wrote: term and vote.`
        : say`A crash can no longer lose what it wrote: term, vote and log up to ${last}.`,
    ),
} satisfies Partial<SentenceWriters>;

/** Whether a follower's acknowledgment waits for its disk in this event. */
export const acknowledgesAfterWrite = (row: EventRow): boolean => reportsDurability(row, 'lastLogIndex');

/** Whether a leader counts its own copy of an entry in this event. */
export const countsOwnCopy = (row: EventRow): boolean => reportsDurability(row, 'matchIndex');

const reportsDurability = ({ fired }: EventRow, fact: string): boolean =>
  fired.some(({ rule, facts }) => rule === 'PS-3' && facts[fact] !== undefined);

const logUpTo = (index: Index): RichText => (index === 0 ? say`an empty log` : say`the log up to ${index}`);

export const PERSISTENCE_RULE_TEXT: RuleNarrations = {
  'PS-1': {
    acted: template(
      ['currentTerm'],
      (me, term) => say`${S(me)} speaks of term ${T(term)} only once its disk holds that term.`,
    ),
    broken: template(
      ['term', 'currentTerm'],
      (me, term, now) =>
        say`${S(me)}'s disk held term ${T(term)}, but ${S(me)} starts in term ${T(now)}. ${RULE_IS_OFF}`,
    ),
    decides: ['commanded'],
  },
  'PS-2': {
    acted: template(['votedFor', 'term', 'currentTerm'], (me, votedFor, term, now) =>
      me === votedFor
        ? say`${S(me)} voted for itself in term ${T(term)}. Term ${T(now)} begins without a vote.`
        : say`${S(me)} voted for ${S(votedFor)} in term ${T(term)}. Term ${T(now)} begins without a vote.`,
    ),
    broken: template(['votedFor', 'currentTerm'], (me, votedFor, term) =>
      me === votedFor
        ? say`${S(me)} has forgotten that it voted for itself in term ${T(term)}. ${RULE_IS_OFF}`
        : say`${S(me)} has forgotten that it voted for ${S(votedFor)} in term ${T(term)}. ${RULE_IS_OFF}`,
    ),
    decides: ['commanded'],
  },
  'PS-3': {
    acted: [
      ...template(['matchIndex'], (me, index) => say`${S(me)}'s own disk holds ${logUpTo(index)}. So its copy counts.`),
      ...template(['lastLogIndex'], (me, index) => say`${S(me)} confirms only once its disk holds ${logUpTo(index)}.`),
    ],
    broken: [
      ...template(
        ['lost'],
        (me, lost) => say`${S(me)}'s disk held entry ${lost}, but ${S(me)} has lost it. ${RULE_IS_OFF}`,
      ),
      ...template(
        ['matchIndex'],
        (me, match) => say`${S(me)} counts its own copy of entry ${match} before its disk has it. ${RULE_IS_OFF}`,
      ),
    ],
    decides: ['commanded', 'commits'],
  },
  'PS-4': {
    acted: template(
      ['currentTerm', 'lastLogIndex'],
      (me, term, index) =>
        say`${S(me)} starts with term ${T(term)}, ${logUpTo(index)} and any vote it kept. It knows no more than that.`,
    ),
  },
};
