/** The rules for snapshots (§7) as they met their values. */
import type { RuleId } from '../../raft/catalog/index.ts';
import { S, say, T } from '../core/parts.ts';
import { type RuleTemplates, template } from '../core/rule-templates.ts';

export const snapshotRules: Readonly<Partial<Record<RuleId, RuleTemplates>>> = {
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
  },
  'SN-6': {
    refused: template(['lastIncludedIndex', 'commitIndex'], (me, last, commitIndex) =>
      last === commitIndex
        ? say`The snapshot covers all up to ${last}, and ${S(me)}'s commitIndex is already ${last}. So nothing changes.`
        : say`The snapshot covers all up to ${last}, but ${S(me)}'s commitIndex is already ${commitIndex}. So nothing changes.`,
    ),
  },
  'SN-7': {
    acted: template(
      ['lastIncludedIndex'],
      (me, last) =>
        say`${S(me)} has entry ${last}, the snapshot's last, so later entries stay. The paper deletes the covered entries; this simulator keeps them.`,
    ),
  },
  'SN-8': {
    acted: template(
      ['lastIncludedIndex'],
      (me, last) =>
        say`${S(me)}'s log does not hold the snapshot's last entry, ${last}. So the snapshot takes its place.`,
    ),
  },
};
