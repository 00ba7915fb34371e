/** Text for CheckQuorum (diss. §6.2). */
import type { HappeningOf } from '../../history/describe/happening.ts';
import type { ServerId } from '../../raft/core/types.ts';
import { pluralize } from '../../sim/util/english.ts';
import { type RichText, S, say } from '../core/parts.ts';
import { inConfiguration, oldOrNewLabel, ruleIsOff } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const CHECK_QUORUM_SENTENCES = {
  checksQuorum: (check, me) =>
    solidMarkSentence(
      'CQ-1',
      say`${S(me)} passes its quorum check and remains the leader`,
      say`${describeContact(me, check)}.`,
    ),
  resigns: (check, me) =>
    hollowMarkSentence(
      'CQ-1',
      say`${S(me)} fails its quorum check and steps down`,
      say`${describeContact(me, check)}, but a majority requires ${check.needed}.`,
    ),
} satisfies Partial<SentenceWriters>;

const INCLUDING = ', including itself';
const EXCLUDING = ', not counting itself';

const hasHeard = (me: ServerId, heard: number): RichText =>
  say`${S(me)} has recently heard from ${pluralize(heard, 'server', 'servers')}`;

/** Describes the quorum count of a leader that counts itself. */
const hasHeardWithSelf = (me: ServerId, heard: number): RichText =>
  heard === 1 ? say`${S(me)} can count only 1 active server (itself)` : say`${hasHeard(me, heard)}${INCLUDING}`;

/** Describes the quorum count. `without` is set if the leader is no longer a voter and doesn't count itself (MC-9). */
function describeContact(me: ServerId, { heard, group, without }: HappeningOf<'checksQuorum' | 'resigns'>): RichText {
  if (group === undefined && !without) return hasHeardWithSelf(me, heard);
  return say`${hasHeard(me, heard)}${inConfiguration(group)}${without ? EXCLUDING : INCLUDING}`;
}

export const CHECK_QUORUM_RULE_TEXT: RuleNarrations = {
  'CQ-1': {
    acted: [
      ...template(
        ['heard', 'needed', 'outgoing'],
        (me, heard, needed) =>
          say`${hasHeard(me, heard)} in the new configuration, where it needs ${needed}, and from a majority of the old one, so it remains the leader.`,
      ),
      ...template(
        ['heard', 'needed', 'without'],
        (me, heard, needed) =>
          say`${hasHeard(me, heard)}${EXCLUDING}, and a majority requires ${needed}, so it remains the leader.`,
      ),
      ...template(
        ['heard', 'needed'],
        (me, heard, needed) =>
          say`${hasHeardWithSelf(me, heard)}, and a majority requires ${needed}, so it remains the leader.`,
      ),
    ],
    refused: [
      ...template(
        ['heard', 'needed', 'outgoing'],
        (me, heard, needed, outgoing) =>
          say`${hasHeard(me, heard)}${inConfiguration(oldOrNewLabel(outgoing))} but needs ${needed}, so it steps down.`,
      ),
      ...template(
        ['heard', 'needed', 'without'],
        (me, heard, needed) =>
          say`${hasHeard(me, heard)}${EXCLUDING}, but a majority requires ${needed}, so it steps down.`,
      ),
      ...template(
        ['heard', 'needed'],
        (me, heard, needed) =>
          say`${hasHeardWithSelf(me, heard)}, but a majority requires ${needed}, so it steps down.`,
      ),
    ],
    broken: template(
      ['heard', 'of'],
      (me, heard, voters) =>
        say`${S(me)} can count only ${heard} of ${voters} servers as active, but it remains the leader. ${ruleIsOff('leadsUnheard')}`,
    ),
    decides: ['checksQuorum'],
  },
};
