/**
 * Text for CheckQuorum (diss. §6.2).
 *
 * `say` builds rich text, in which `S` marks a server. `decidedOutcomes` lists the outcomes whose reason is replaced by
 * the `whenDisabled` text if the rule was violated. The fact `of` is the number of voters. `leadsUnheard` is the id for
 * disabling the quorum check.
 */
import type { EventOutcomeOf } from '../../history/describe/outcome.ts';
import type { ServerId } from '../../raft/core/types.ts';
import { pluralize } from '../../sim/util/english.ts';
import { type RichText, S, say } from '../core/parts.ts';
import { inConfiguration, oldOrNewLabel, disabledRuleNote } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { rejectionSentence, type SentenceWriters, actionSentence } from '../core/sentence.ts';

export const CHECK_QUORUM_SENTENCES = {
  checksQuorum: (check, me) =>
    actionSentence(
      'CQ-1',
      say`${S(me)} passes its quorum check and remains the leader`,
      say`${describeContact(me, check)}.`,
    ),
  stepsDownWithoutQuorum: (check, me) =>
    rejectionSentence(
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
  {
    responseCount: heardCount,
    group: configurationLabel,
    excludesLeader: excludesSelf,
  }: EventOutcomeOf<'checksQuorum' | 'stepsDownWithoutQuorum'>,
): RichText {
  if (configurationLabel === undefined && !excludesSelf) return heardWithSelfText(me, heardCount);
  return say`${heardFromText(me, heardCount)}${inConfiguration(configurationLabel)}${excludesSelf ? EXCLUDING_ITSELF : INCLUDING_ITSELF}`;
}

/**
 * The text for each rule id. A template lists the reported facts that it needs, and `me` is the server.
 * The fact `outgoing` is reported only during joint consensus.
 * The fact `without` is reported if the leader does not count itself.
 */
export const CHECK_QUORUM_RULE_TEXT: RuleNarrations = {
  'CQ-1': {
    whenApplied: [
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
    whenRejected: [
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
    whenDisabled: template(
      ['heard', 'of'],
      (me, heardCount, voterCount) =>
        say`${S(me)} can count only ${heardCount} of ${voterCount} servers as active, but it remains the leader. ${disabledRuleNote('leadsUnheard')}`,
    ),
    decidedOutcomes: ['checksQuorum'],
  },
};
