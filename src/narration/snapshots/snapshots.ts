/** Text for log compaction and InstallSnapshot (§7). */
import type { Index } from '../../raft/core/types.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import { OLD_TERM_REASON, RULE_IS_OFF } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

const covered = (last: Index): RichText => (last === 1 ? say`entry 1` : say`entries 1 to ${last}`);

export const SNAPSHOT_SENTENCES = {
  compacts: ({ last }, me) =>
    solidMarkSentence(
      'SN-1',
      say`${S(me)} takes a snapshot of ${covered(last)}`,
      last === 1
        ? say`It has applied it. It keeps the result and drops the entry.`
        : say`It has applied them. It keeps their result and drops the entries.`,
    ),
  // The follower may already have entry `next`, if the leader has not received its response.
  sendsPart: ({ to, next, last, part, of, again }, me) =>
    part === 1 && !again
      ? solidMarkSentence(
          'SN-3',
          say`${S(me)} sends ${S(to)} a snapshot`,
          say`Entry ${next} would come next, but ${S(me)} has dropped it. The snapshot covers ${covered(last)}.`,
        )
      : solidMarkSentence(
          'SN-5',
          say`${S(me)} sends ${S(to)} part ${part} of ${of} of its snapshot`,
          again ? say`${S(me)} has heard no answer to it, so it goes again.` : say`The part before it has arrived.`,
        ),
  takesPart: ({ leader, part }, me) =>
    solidMarkSentence(
      'SN-5',
      say`${S(me)} gets part ${part} of the snapshot of ${S(leader)}`,
      say`Its log stays as it is until the last part is there.`,
    ),
  installs: ({ last, removed }, me) =>
    solidMarkSentence(
      'SN-8',
      say`${S(me)} installs the snapshot up to entry ${last}`,
      removed === 0
        ? say`All its parts are there. The log goes on after entry ${last}.`
        : say`All its parts are there. They take the place of the old log.`,
    ),
  needsNoSnapshot: ({ leader, last, rule }, me) =>
    hollowMarkSentence(
      rule,
      say`${S(me)} needs no snapshot from ${S(leader)}`,
      rule === 'SN-7'
        ? say`Its own log holds entry ${last}, and all that follows stays.`
        : say`Its commitIndex already covers entry ${last}.`,
    ),
} satisfies Partial<SentenceWriters>;

export const SNAPSHOT_RULE_TEXT: RuleNarrations = {
  'SN-1': {
    acted: template(
      ['index'],
      (me, index) => say`${S(me)} has applied all up to ${index}. So a snapshot can take the place of these entries.`,
    ),
    refused: template(['index', 'lastApplied', 'lastIncludedIndex'], (me, index, applied, covered) =>
      index > applied
        ? say`${S(me)} has applied all up to ${applied}. So no snapshot can cover entry ${index}.`
        : say`${S(me)}'s snapshot covers all up to ${covered} already, so entry ${index} too.`,
    ),
  },
  'SN-3': {
    acted: [
      ...template(
        ['follower', 'nextIndex', 'lastIncludedIndex'],
        (me, follower, next, last) =>
          say`Entry ${next} would come next for ${S(follower)}, but a snapshot covers all up to ${last}. So ${S(me)} sends that first.`,
      ),
      // It has stepped down since, and knows no nextIndex any more (MC-9).
      ...template([], (me) => say`${S(me)} has dropped what others need next. So it sends them its snapshot.`),
    ],
  },
  'SN-4': {
    acted: template(
      ['leaderId', 'term'],
      (me, leader, term) =>
        say`${S(leader)} leads term ${T(term)} and sends a part. So ${S(me)} takes that as a sign of life.`,
    ),
    refused: template(
      ['leaderId', 'term', 'currentTerm'],
      (me, leader, term, now) =>
        say`${S(leader)} sends a snapshot in term ${T(term)}, but ${S(me)} is in term ${T(now)}. So ${S(me)} refuses.`,
    ),
    reason: OLD_TERM_REASON,
  },
  'SN-5': {
    acted: template(
      ['lastIncludedIndex'],
      (me, last) => say`The part continues what ${S(me)} has of the snapshot up to ${last}. So ${S(me)} keeps it.`,
    ),
    refused: [
      ...template(['offset', 'received'], (me, offset, received) =>
        received === 0
          ? say`The part begins at character ${offset}, but ${S(me)} has nothing before it. So it does not fit.`
          : say`The part begins at character ${offset}, but ${S(me)} has ${received} characters. So it does not fit.`,
      ),
      ...template(
        ['follower', 'offset', 'lastIncludedIndex'],
        (me, follower, offset, last) =>
          say`${S(follower)} confirms a part of the snapshot up to ${last}, from character ${offset} on. ${S(me)} no longer waits for that.`,
      ),
    ],
    reason: [
      ...template(['received'], () => say`This part of the snapshot is not the one that comes next.`),
      ...template([], () => say`It confirms a part of the snapshot that is no longer waited for.`),
    ],
  },
  'SN-6': {
    refused: template(['lastIncludedIndex', 'commitIndex'], (me, last, commitIndex) =>
      last === commitIndex
        ? say`The snapshot covers all up to ${last}, and ${S(me)}'s commitIndex is already ${last}. So nothing changes.`
        : say`The snapshot covers all up to ${last}, but ${S(me)}'s commitIndex is already ${commitIndex}. So nothing changes.`,
    ),
    broken: template(['lastIncludedIndex', 'commitIndex'], (me, last, commitIndex) =>
      last === commitIndex
        ? say`${S(me)}'s commitIndex is already ${last}, but it installs the snapshot up to that entry. ${RULE_IS_OFF}`
        : say`${S(me)}'s commitIndex is ${commitIndex}, but it installs the snapshot up to ${last}. ${RULE_IS_OFF}`,
    ),
    decides: ['takesPart', 'installs', 'needsNoSnapshot'],
  },
  'SN-7': {
    acted: template(
      ['lastIncludedIndex'],
      (me, last) =>
        say`${S(me)} has entry ${last}, the snapshot's last, so later entries stay. The paper deletes the covered entries; this simulator keeps them.`,
    ),
    broken: template(
      ['lastIncludedIndex'],
      (me, last) =>
        say`${S(me)}'s log holds entry ${last}, the snapshot's last, and is to go all the same. The rule that keeps it is off.`,
    ),
    decides: ['takesPart', 'installs'],
  },
  'SN-8': {
    acted: template(
      ['lastIncludedIndex'],
      (me, last) =>
        say`${S(me)}'s log does not hold the snapshot's last entry, ${last}. So the snapshot takes its place.`,
    ),
  },
  'SN-9': {
    broken: template(
      ['prevLogIndex', 'lastIncludedIndex'],
      (me, index, last) =>
        say`Entry ${index} lies in ${S(me)}'s snapshot up to ${last}, but ${S(me)} refuses. The rule that it matches is off.`,
    ),
    decides: ['refusesEntries'],
  },
};
