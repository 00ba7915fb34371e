/** Text for persistence (Figure 2): disk writes, and what a server recovers after a crash. */
import type { EventRow } from '../../history/describe/types.ts';
import type { Index } from '../../raft/core/types.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import { ruleIsOff, serverOrItself } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const PERSISTENCE_SENTENCES = {
  writesDisk: ({ last: lastIndex }, me) =>
    solidMarkSentence(
      'PS-3',
      say`${S(me)} finishes a disk write`,
      lastIndex === 0
        ? say`The term and vote that ${S(me)} wrote will now survive a crash.`
        : say`${S(me)}'s term, its vote, and its log entries through index ${lastIndex} will now survive a crash.`,
    ),
} satisfies Partial<SentenceWriters>;

/** Whether a follower's acknowledgment waits for its disk in this event. */
export const acknowledgesAfterWrite = (row: EventRow): boolean => reportsDurability(row, 'lastLogIndex');

/** Whether a leader counts its own copy of an entry in this event. */
export const countsOwnCopy = (row: EventRow): boolean => reportsDurability(row, 'matchIndex');

/** PS-3 is the rule that entries must be on disk before they count. `facts` are the values that it looked at. */
const reportsDurability = ({ fired: ruleFirings }: EventRow, fact: string): boolean =>
  ruleFirings.some(({ rule, facts }) => rule === 'PS-3' && facts[fact] !== undefined);

const logUpTo = (index: Index): RichText => (index === 0 ? say`an empty log` : say`the log through entry ${index}`);

/**
 * The text for each rule id: when the rule applies (`acted`) and when it is turned off (`broken`). A template names the
 * reported values that it needs, and `me` is the server. `decidedHappenings` are the kinds of event that show the
 * `broken` text as their reason.
 */
export const PERSISTENCE_RULE_TEXT: RuleNarrations = {
  'PS-1': {
    acted: template(
      ['currentTerm'],
      (me, term) => say`${S(me)} writes term ${T(term)} to disk before it sends any message with that term.`,
    ),
    broken: template(
      ['term', 'currentTerm'],
      (me, term, currentTerm) =>
        say`${S(me)} had term ${T(term)} on disk, but it restarts in term ${T(currentTerm)}. ${ruleIsOff('forgetsTerm')}`,
    ),
    decidedHappenings: ['commanded'],
  },
  'PS-2': {
    acted: template(
      ['votedFor', 'term', 'currentTerm'],
      (me, votedFor, term, currentTerm) =>
        say`${S(me)} voted for ${serverOrItself(me, votedFor)} in term ${T(term)}, and it clears votedFor when it moves to term ${T(currentTerm)}.`,
    ),
    broken: template(
      ['votedFor', 'currentTerm'],
      (me, votedFor, term) =>
        say`${S(me)} has forgotten that it voted for ${serverOrItself(me, votedFor)} in term ${T(term)}. ${ruleIsOff('forgetsVote')}`,
    ),
    decidedHappenings: ['commanded'],
  },
  'PS-3': {
    acted: [
      ...template(
        ['matchIndex'],
        (me, index) => say`${S(me)} has ${logUpTo(index)} on disk, so it can count its own replica.`,
      ),
      ...template(['lastLogIndex'], (me, index) => say`${S(me)} replies only after it has ${logUpTo(index)} on disk.`),
    ],
    broken: [
      ...template(
        ['lost'],
        (me, lostIndex) =>
          say`${S(me)} had entry ${lostIndex} on disk but lost it in the restart. ${ruleIsOff('losesTail')}`,
      ),
      ...template(
        ['matchIndex'],
        (me, matchIndex) =>
          say`${S(me)} counts its own replica of entry ${matchIndex} before the entry is on its disk. ${ruleIsOff('countsUnwrittenCopy')}`,
      ),
    ],
    decidedHappenings: ['commanded', 'commits'],
  },
  'PS-4': {
    acted: template(
      ['currentTerm', 'lastLogIndex'],
      (me, term, index) =>
        say`${S(me)} starts with only its persistent state: term ${T(term)}, ${logUpTo(index)}, and its saved vote, if any.`,
    ),
  },
};
