/** Text for CheckQuorum (diss. §6.2). */
import type { HappeningOf } from '../../history/describe/happening.ts';
import { plural } from '../../sim/util/english.ts';
import { S, say } from '../core/parts.ts';
import { oldOrNewLabel, RULE_IS_OFF } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const CHECK_QUORUM_SENTENCES = {
  checksQuorum: (h, me) => solidMarkSentence('CQ-1', say`${S(me)} leads on`, say`${hasHeard(h)}.`),
  resigns: (h, me) => hollowMarkSentence('CQ-1', say`${S(me)} steps down`, say`${hasHeard(h)}, and needs ${h.needed}.`),
} satisfies Partial<SentenceWriters>;

/** `without`: the leader is no longer a voter, so it does not count itself (MC-9). */
function hasHeard({ heard, group, without }: HappeningOf<'checksQuorum' | 'resigns'>): string {
  const servers = group === undefined ? plural(heard, 'server', 'servers') : `of the ${group} members`;
  return `It has heard from ${heard} ${servers} lately, ${without ? 'itself not counted' : 'itself included'}`;
}

export const CHECK_QUORUM_RULE_TEXT: RuleNarrations = {
  'CQ-1': {
    acted: [
      ...template(
        ['heard', 'needed', 'outgoing'],
        (me, heard, needed) =>
          say`${S(me)} has heard from ${heard} of the new members, and needs ${needed}. Enough old ones answer too. So it leads on.`,
      ),
      ...template(
        ['heard', 'needed', 'without'],
        (me, heard, needed) =>
          say`${S(me)} has heard from ${heard} ${plural(heard, 'member', 'members')}, itself not counted, and needs ${needed}. So it leads on.`,
      ),
      ...template(
        ['heard', 'needed'],
        (me, heard, needed) =>
          say`${S(me)} has heard from ${heard} ${plural(heard, 'server', 'servers')}, itself included, and needs ${needed}. So it leads on.`,
      ),
    ],
    refused: [
      ...template(
        ['heard', 'needed', 'outgoing'],
        (me, heard, needed, outgoing) =>
          say`${S(me)} has heard from ${heard} of the ${oldOrNewLabel(outgoing)} members, and needs ${needed}. So it steps down.`,
      ),
      ...template(
        ['heard', 'needed', 'without'],
        (me, heard, needed) =>
          say`${S(me)} has heard from ${heard} ${plural(heard, 'member', 'members')}, itself not counted, and needs ${needed}. So it steps down.`,
      ),
      ...template(
        ['heard', 'needed'],
        (me, heard, needed) =>
          say`${S(me)} has heard from ${heard} ${plural(heard, 'server', 'servers')}, itself included, and needs ${needed}. So it steps down.`,
      ),
    ],
    broken: template(
      ['heard', 'of'],
      (me, heard, of) => say`${S(me)} has heard from ${heard} of ${of} servers, and leads on. ${RULE_IS_OFF}`,
    ),
    decides: ['checksQuorum'],
  },
};
