/** Text for log replication at the leader (§5.3): heartbeats, nextIndex and matchIndex. */
import { S, say, T } from '../core/parts.ts';
import { entries } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const LEADER_SENTENCES = {
  sendsHeartbeats: ({ term, entries: carried, alone }, me) => {
    const rule = carried === 0 ? 'AE-6' : 'LR-3';
    if (alone)
      return solidMarkSentence(
        rule,
        say`${S(me)} still leads`,
        say`It is the only server, so there is nobody to tell.`,
      );
    return carried === 0
      ? solidMarkSentence(
          rule,
          say`${S(me)} tells everyone it still leads`,
          say`Heartbeats of term ${T(term)} restart the followers' election timers.`,
        )
      : solidMarkSentence(rule, say`${S(me)} sends entries again`, say`Some servers have not confirmed them yet.`);
  },
  stepsBack: ({ follower, nextIndex, was }, me, { fired }) =>
    solidMarkSentence(
      fired.some(({ rule }) => rule === 'LR-6') ? 'LR-6' : 'LR-5',
      say`${S(me)} steps back to entry ${nextIndex} for ${S(follower)}`,
      say`${S(follower)} could not build on entry ${was - 1}.`,
    ),
} satisfies Partial<SentenceWriters>;

const STALE_RESPONSE = say`It answers an older append, so it says nothing new.`;

export const LEADER_RULE_TEXT: RuleNarrations = {
  'AE-6': {
    acted: template(['currentTerm'], (me, term) => say`${S(me)} leads term ${T(term)}. So it speaks to all others.`),
  },
  'LR-3': {
    acted: [
      ...template(
        ['nextIndex', 'to'],
        (me, next, to) => say`nextIndex says where to begin. So ${S(me)} sends ${entries(next, to)}.`,
      ),
      // In the same event it has stepped down (MC-9), or heard that all has arrived.
      ...template([], (me) => say`${S(me)} sends whatever others have not confirmed.`),
    ],
  },
  'LR-4': {
    acted: template(['follower', 'matchIndex', 'nextIndex'], (_, follower, match, next) =>
      match === 0
        ? say`${S(follower)} has confirmed no entry yet. So its nextIndex is ${next}.`
        : say`${S(follower)} has confirmed all up to ${match}. So its matchIndex is ${match} and its nextIndex ${next}.`,
    ),
  },
  'LR-5': {
    acted: template(
      ['follower', 'was', 'nextIndex'],
      (me, follower, was, next) =>
        say`${S(follower)}'s log does not match ${S(me)}'s. So its nextIndex goes from ${was} back to ${next}.`,
    ),
    refused: template(['prevLogIndex', 'nextIndex', 'follower'], (_, prev, next, follower) =>
      prev !== next - 1
        ? say`${S(follower)} refuses what follows ${prev}, but its nextIndex is ${next} by now. Too late.`
        : next === 1
          ? say`${S(follower)} refuses, but its nextIndex is 1 and cannot fall.`
          : say`${S(follower)} refuses what follows ${prev}, which it has confirmed before. So its nextIndex stays ${next}.`,
    ),
    reason: [
      ...template(['prevLogIndex', 'nextIndex'], (_, prev, next) =>
        prev === next - 1 ? say`Entry ${prev} was confirmed before, so nextIndex stays.` : STALE_RESPONSE,
      ),
      ...template([], () => STALE_RESPONSE),
    ],
  },
  'LR-6': {
    acted: template(
      ['follower', 'was', 'nextIndex', 'conflictTerm', 'conflictIndex'],
      (_, follower, was, next, term, index) =>
        term === 0
          ? say`${S(follower)} has nothing from ${index} on. So its nextIndex goes from ${was} back to ${next}.`
          : say`${S(follower)} holds term ${T(term)} from ${index} on. So its nextIndex goes from ${was} back to ${next}.`,
    ),
  },
};
