/** Text for leader stickiness (§6, diss. §4.2.3). */
import type { ServerId } from '../../raft/core/types.ts';
import { formatSpan } from '../core/numbers.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const STICKINESS_SENTENCES = {
  staysLoyal: ({ candidate, leader }, me) =>
    hollowMarkSentence(
      'CQ-3',
      say`${S(me)} does not answer ${S(candidate)}`,
      whyNoOtherLeader(me, leader) ?? say`It hears ${S(leader)}, so it wants no other leader.`,
    ),
  missesLeader: ({ leader, waited, rule }, me) =>
    leader === 0
      ? solidMarkSentence(
          rule,
          say`${S(me)} may vote again`,
          say`It has waited ${formatSpan(waited)} for any lease to end.`,
        )
      : solidMarkSentence(
          rule,
          say`${S(me)} misses ${S(leader)}`,
          say`It has not heard ${S(leader)} for ${formatSpan(waited)}, and may vote for another.`,
        ),
} satisfies Partial<SentenceWriters>;

/** Why a server turns a candidate down if it is the leader or honors a lease (LL-2); undefined if it follows a leader. */
export function whyNoOtherLeader(me: ServerId, leader: ServerId): RichText | undefined {
  if (me === leader) return say`It leads, so it wants no other leader.`;
  return leader === 0 ? say`It knows no leader, but a lease may still rest on it.` : undefined;
}

/** The minimum election timeout has passed since a server heard from its leader. */
export const LEADER_SILENT = template(['leaderId'], (me, leader) =>
  leader === 0
    ? say`${S(me)} no longer waits for a lease to end. So it may vote again.`
    : say`${S(me)} no longer hears ${S(leader)}. So it may vote for another.`,
);

export const STICKINESS_RULE_TEXT: RuleNarrations = {
  'CQ-3': {
    acted: LEADER_SILENT,
    refused: template(['leaderId', 'currentTerm', 'candidateId', 'term'], (me, leader, now, candidate, term) =>
      me === leader
        ? say`${S(me)} leads term ${T(now)}. So it ignores ${S(candidate)}, which asks about term ${T(term)}.`
        : say`${S(me)} ${leader === 0 ? 'waits for any lease to end,' : say`hears ${S(leader)}`} in term ${T(now)}. So it ignores ${S(candidate)}, which asks about term ${T(term)}.`,
    ),
    broken: template(['candidateId', 'leaderId'], (me, candidate, leader) =>
      me === leader
        ? say`${S(me)} has asked ${S(candidate)} to take over, but ignores it. The rule that lets it through is off.`
        : say`${leader === 0 ? 'A leader' : S(leader)} has asked ${S(candidate)} to take over, but ${S(me)} ignores it. The rule that lets it through is off.`,
    ),
    decides: ['staysLoyal'],
  },
};
