/** Text for committing entries (§5.3, §5.4.2) and applying them. */
import { configurationText } from '../../sim/analysis/configuration.ts';
import { S, say, T } from '../core/parts.ts';
import { commandName, entries, oldOrNewLabel, RULE_IS_OFF } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

const copiesOf = (copies: number): string => (copies === 1 ? '1 copy' : `${copies} copies`);

export const COMMITMENT_SENTENCES = {
  countsCopy: ({ from, index, copies, needed, group, as }, me, { fired }) => {
    // CM-1 reports only on entries that are not committed yet. Any other response only confirms a copy.
    const waits = fired.some(({ rule, verdict }) => rule === 'CM-1' && verdict === 'refused') && copies < needed;
    if (waits && as === undefined) {
      const atGroup = group === undefined ? '' : ` at the ${group} members,`;
      return hollowMarkSentence(
        'CM-1',
        say`${S(me)} cannot advance commitIndex to ${index} yet`,
        say`It counts ${copiesOf(copies)}${atGroup} and needs ${needed}.`,
      );
    }
    if (index === 0)
      return solidMarkSentence('LR-4', say`${S(me)} hears back from ${S(from)}`, say`The answer confirms no entry.`);
    return solidMarkSentence(
      'LR-4',
      say`${S(me)} hears from ${S(from)}, which confirmed entry ${index}`,
      as === undefined
        ? say`It counts ${copiesOf(copies)}.`
        : say`${S(from)} is ${as === 'learner' ? 'a learner' : 'no member'}, so its copy does not count.`,
    );
  },
  commits: ({ last, copies, of, term, both }, me) =>
    solidMarkSentence(
      'CM-1',
      say`${S(me)} advances commitIndex to ${last}`,
      both
        ? say`Majorities of the old and of the new members hold entry ${last}, which is of its term.`
        : of === 1
          ? say`The only voter has stored it.`
          : say`It counts ${copies} copies on ${of} servers, and entry ${last} is of its term ${T(term)}.`,
    ),
  mustNotCommit: ({ index, term }, me) =>
    hollowMarkSentence(
      'CM-1',
      say`${S(me)} must not advance commitIndex to ${index} yet`,
      say`Entry ${index} has enough copies, but is from the earlier term ${T(term)}.`,
    ),
  applies: ({ index, command, members }, me) => {
    const headline = say`${S(me)} applies entry ${index}`;
    if (members !== undefined)
      return solidMarkSentence(
        'AP-1',
        headline,
        say`It names the members ${configurationText(members)}, and changes no data.`,
      );
    if (command === '') return solidMarkSentence('AP-1', headline, say`It is a no-op, so it changes nothing.`);
    return solidMarkSentence(
      'AP-1',
      say`${S(me)} applies ${commandName(command)}`,
      say`Its commitIndex covers entry ${index}.`,
    );
  },
} satisfies Partial<SentenceWriters>;

export const COMMITMENT_RULE_TEXT: RuleNarrations = {
  'CM-1': {
    acted: [
      ...template(
        ['to', 'copies', 'needed', 'term', 'from', 'outgoing'],
        (me, to, copies, needed, term, from) =>
          say`Entry ${to} is on ${copies} disks of the new members, and needs ${needed}. The old ones agree too. It is of the leader's own term ${T(term)}. So ${S(me)} advances commitIndex to ${to}${from === to ? '' : `, covering entries ${from} to ${to}`}.`,
      ),
      ...template(
        ['to', 'copies', 'needed', 'term', 'from'],
        (me, to, copies, needed, term, from) =>
          say`${S(me)} counts ${copiesOf(copies)} of entry ${to}, and needs ${needed}. It is of term ${T(term)}, the leader's own. So ${S(me)} advances commitIndex to ${to}${from === to ? '' : say`, covering ${entries(from, to)}`}.`,
      ),
    ],
    refused: [
      ...template(
        ['index', 'copies', 'needed', 'term', 'currentTerm', 'outgoing'],
        (me, index, copies, needed, term, now) =>
          say`Entry ${index} is on ${copies} disks of the new members, and needs ${needed}. It is from term ${T(term)}, so ${S(me)}'s commitIndex waits for an entry from term ${T(now)}.`,
      ),
      ...template(
        ['index', 'copies', 'needed', 'outgoing'],
        (me, index, copies, needed, outgoing) =>
          say`${S(me)} counts ${copies} of ${needed} needed copies of entry ${index} at the ${oldOrNewLabel(outgoing)} members. Not yet.`,
      ),
      ...template(
        ['index', 'copies', 'needed', 'term', 'currentTerm'],
        (me, index, copies, needed, term, now) =>
          say`${S(me)} counts ${copiesOf(copies)} of entry ${index}, and needs ${needed}. It is from term ${T(term)}, so ${S(me)}'s commitIndex waits for an entry from term ${T(now)}.`,
      ),
      ...template(
        ['index', 'copies', 'needed'],
        (me, index, copies, needed) =>
          say`${S(me)} counts ${copies} of the ${needed} copies it needs of entry ${index}. Not yet.`,
      ),
    ],
    broken: [
      ...template(
        ['to', 'copies', 'term', 'currentTerm'],
        (me, to, copies, term, now) =>
          say`${S(me)} counts ${copies} copies of entry ${to}, but it is of term ${T(term)}, not ${T(now)}. ${RULE_IS_OFF}`,
      ),
      ...template(
        ['to', 'copies', 'of'],
        (me, to, copies, of) =>
          say`${S(me)} counts entry ${to} on ${copies} of ${of} servers, which is no majority. ${RULE_IS_OFF}`,
      ),
    ],
    decides: ['commits'],
  },
  'CM-2': {
    acted: template(['from', 'term', 'to', 'lastTerm', 'currentTerm'], (me, from, term, to, lastTerm, now) =>
      lastTerm === now
        ? say`${S(me)} advances commitIndex to entry ${to} from term ${T(now)}. That also covers entry ${from} from term ${T(term)}.`
        : say`${S(me)} advances commitIndex to entry ${to} from term ${T(lastTerm)}. The rule that requires an entry from term ${T(now)} is off.`,
    ),
  },
  'CM-3': {
    refused: template(
      ['leaderCommit', 'commitIndex', 'leaderId'],
      (me, leaderCommit, commitIndex, leader) =>
        say`${S(leader)} sends leaderCommit ${leaderCommit}, but ${S(me)}'s commitIndex is already ${commitIndex}. So it does not change.`,
    ),
    reason: template([], () => say`Its leaderCommit is lower, so commitIndex stays.`),
    broken: template(
      ['was', 'commitIndex'],
      (me, was, commitIndex) => say`${S(me)}'s commitIndex falls from ${was} to ${commitIndex}. ${RULE_IS_OFF}`,
    ),
    decides: ['hearsHeartbeat', 'stores', 'hasAlready'],
  },
  'AP-1': {
    acted: template(['from', 'to'], (me, from, to) =>
      from === to
        ? say`${S(me)}'s commitIndex covers ${entries(from, to)}, so ${S(me)} applies it.`
        : say`${S(me)}'s commitIndex covers ${entries(from, to)}, so ${S(me)} applies them in order.`,
    ),
  },
};
