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

const INCLUDING_ITSELF = ', including itself';
const EXCLUDING_ITSELF = ', not counting itself';

const heardFromText = (me: ServerId, heardCount: number): RichText =>
  say`${S(me)} has recently heard from ${pluralize(heardCount, 'server', 'servers')}`;

/** Describes the quorum count of a leader that counts itself. */
const heardWithSelfText = (me: ServerId, heardCount: number): RichText =>
  heardCount === 1
    ? say`${S(me)} can count only 1 active server (itself)`
    : say`${heardFromText(me, heardCount)}${INCLUDING_ITSELF}`;

/**
 * Describes how many servers the leader has heard from. `excludesSelf` is set if the leader is no longer a voter
 * (MC-9).
 */
function describeContact(
  me: ServerId,
  { heard: heardCount, group: configurationLabel, without: excludesSelf }: HappeningOf<'checksQuorum' | 'resigns'>,
): RichText {
  if (configurationLabel === undefined && !excludesSelf) return heardWithSelfText(me, heardCount);
  return say`${heardFromText(me, heardCount)}${inConfiguration(configurationLabel)}${excludesSelf ? EXCLUDING_ITSELF : INCLUDING_ITSELF}`;
}

/**
 * The text for each rule id: when the rule applies (`acted`), when it rejects something (`refused`) and when it is
 * turned off (`broken`). A template names the reported values that it needs, and `me` is the server.
 * `decidedHappenings` are the kinds of event that show the `broken` text as their reason. The value `outgoing` is
 * reported only during joint consensus. The value `without` is reported if the leader does not count itself.
 */
export const CHECK_QUORUM_RULE_TEXT: RuleNarrations = {
  'CQ-1': {
    acted: [
      ...template(
        ['heard', 'needed', 'outgoing'],
        (me, heardCount, majority) =>
          say`${heardFromText(me, heardCount)} in the new configuration, where it needs ${majority}, and from a majority of the old one, so it remains the leader.`,
      ),
      ...template(
        ['heard', 'needed', 'without'],
        (me, heardCount, majority) =>
          say`${heardFromText(me, heardCount)}${EXCLUDING_ITSELF}, and a majority requires ${majority}, so it remains the leader.`,
      ),
      ...template(
        ['heard', 'needed'],
        (me, heardCount, majority) =>
          say`${heardWithSelfText(me, heardCount)}, and a majority requires ${majority}, so it remains the leader.`,
      ),
    ],
    refused: [
      ...template(
        ['heard', 'needed', 'outgoing'],
        (me, heardCount, majority, isOldConfiguration) =>
          say`${heardFromText(me, heardCount)}${inConfiguration(oldOrNewLabel(isOldConfiguration))} but needs ${majority}, so it steps down.`,
      ),
      ...template(
        ['heard', 'needed', 'without'],
        (me, heardCount, majority) =>
          say`${heardFromText(me, heardCount)}${EXCLUDING_ITSELF}, but a majority requires ${majority}, so it steps down.`,
      ),
      ...template(
        ['heard', 'needed'],
        (me, heardCount, majority) =>
          say`${heardWithSelfText(me, heardCount)}, but a majority requires ${majority}, so it steps down.`,
      ),
    ],
    broken: template(
      ['heard', 'of'],
      (me, heardCount, voterCount) =>
        say`${S(me)} can count only ${heardCount} of ${voterCount} servers as active, but it remains the leader. ${ruleIsOff('leadsUnheard')}`,
    ),
    decidedHappenings: ['checksQuorum'],
  },
};
