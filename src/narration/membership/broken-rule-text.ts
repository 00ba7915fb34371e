/** What is said where a rule for changing the members is off, and the published one would have decided otherwise. */
import type { RuleId } from '../../raft/catalog/index.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import { type RuleTemplate, template } from '../core/rule-templates.ts';

const off = say`The rule against this is off.`;
const groupNamed = (outgoing: number): string => (outgoing === 1 ? 'old' : 'new');
const few = (agreed: number, of: number, outgoing: number): RichText =>
  say`Only ${agreed} of ${of} ${groupNamed(outgoing)} members ${agreed === 1 ? 'agrees' : 'agree'}`;

export const membersOffWords: Readonly<Partial<Record<RuleId, readonly RuleTemplate[]>>> = {
  'MC-1': template(
    ['index'],
    (me, index) => say`${S(me)} changes several voters in one step, with entry ${index}. ${off}`,
  ),
  'MC-4': template(
    ['index', 'commitIndex'],
    (me, index, commitIndex) =>
      say`Entry ${index} has changed the members, and commitIndex is only ${commitIndex}. ${S(me)} changes them again. ${off}`,
  ),
  'MC-5': template(
    ['currentTerm'],
    (me, term) =>
      say`${S(me)} changes the configuration before its commitIndex reaches an entry from term ${T(term)}. ${off}`,
  ),
  'MC-7': template(['server'], (_, server) => say`${S(server)} becomes a voter before it has caught up. ${off}`),
  'MC-8': template(
    ['index'],
    (me, index) => say`${S(me)} steps down before its commitIndex reaches entry ${index}, which removes it. ${off}`,
  ),
  'MC-9': template([], (me) => say`${S(me)} is no voter any more, but counts itself. ${off}`),
  'JC-1': [
    ...template(
      ['agreed', 'of', 'outgoing'],
      (_, agreed, of, outgoing) => say`${few(agreed, of, outgoing)}, but all are counted as one group. ${off}`,
    ),
    ...template(['enough'], () => say`Old and new members have a majority each, but are counted as one group. ${off}`),
  ],
  'JC-3': template(
    ['agreed', 'of', 'outgoing'],
    (_, agreed, of, outgoing) => say`${few(agreed, of, outgoing)}, but only the new ones are asked. ${off}`,
  ),
};
