/** Text for leadership transfer (diss. §3.10). */
import type { RuleId } from '../../raft/catalog/index.ts';
import type { ServerId, Term } from '../../raft/core/types.ts';
import type { ChangeDelayText } from '../core/change-waits.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import { startsTerm } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type Sentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const TRANSFER_SENTENCES = {
  handsOver: ({ to }, me) =>
    solidMarkSentence('LT-1', say`${S(me)} hands over to ${S(to)}`, say`${S(me)} takes no commands meanwhile.`),
  letsLead: ({ to }, me) =>
    solidMarkSentence(
      'LT-3',
      say`${S(me)} tells ${S(to)} to start an election`,
      say`${S(to)}'s log is level with its own.`,
    ),
  leadsOn: ({ to }, me) =>
    solidMarkSentence(
      'LT-4',
      say`${S(me)} leads on`,
      say`${S(to)} has not taken over in time, so ${S(me)} takes commands again.`,
    ),
} satisfies Partial<SentenceWriters>;

export const electionAfterTransfer = (me: ServerId, term: Term, leader: ServerId): Sentence =>
  solidMarkSentence('LT-3', startsTerm(me, term), say`${S(leader)} has asked it to take over.`);

export const rejectionDuringTransfer = (headline: RichText, target: ServerId): Sentence =>
  hollowMarkSentence('LT-1', headline, say`It is handing over to ${S(target)}, and takes no commands meanwhile.`);

/** A membership change waits until the transfer has ended. */
export const TRANSFER_CHANGE_WAIT = {
  'LT-1': {
    reason: () => say`It is handing over to another leader.`,
    status: (leader) => `It waits until S${leader} has handed over, or has given that up (LT-1).`,
    explanation: ({ leader }) => [say`${S(leader)} is handing over, and changes nothing meanwhile.`],
  },
} satisfies Partial<Record<RuleId, ChangeDelayText>>;

export const TRANSFER_RULE_TEXT: RuleNarrations = {
  'LT-1': {
    acted: template(
      ['transferee'],
      (me, to) => say`${S(me)} hands over to ${S(to)}. So it takes no commands meanwhile.`,
    ),
    refused: [
      ...template(['transferee', 'leaderId'], (me, to, leader) =>
        leader === 0
          ? say`${S(me)} does not lead, so it cannot hand over to ${S(to)}.`
          : say`${S(me)} cannot hand over to ${S(to)}: the leader is ${S(leader)}.`,
      ),
      ...template(['transferee'], (me, to) => say`${S(me)} is handing over to ${S(to)}. So it takes no command.`),
    ],
  },
  'LT-2': {
    acted: template(
      ['transferee', 'matchIndex'],
      (me, to, match) =>
        say`${S(to)} has confirmed all up to ${match}, where ${S(me)}'s log ends. So it can take over.`,
    ),
  },
  'LT-3': {
    acted: [
      ...template(
        ['transferee'],
        (me, to) => say`${S(me)} wants ${S(to)} to lead. So it asks for an election at once.`,
      ),
      ...template(
        ['leaderId'],
        (me, leader) => say`${S(leader)} wants ${S(me)} to lead. So ${S(me)} waits for no timer.`,
      ),
    ],
    refused: template(['leaderId', 'term', 'currentTerm'], (me, leader, term, now) =>
      term === now
        ? say`${S(leader)} wants ${S(me)} to lead after term ${T(term)}, but ${S(me)} does not follow it.`
        : say`${S(leader)} asked in term ${T(term)}, but ${S(me)} is in term ${T(now)}. So ${S(me)} does nothing.`,
    ),
    reason: template([], () => say`It does not follow the leader that wants it to take over.`),
  },
  'LT-4': {
    acted: [
      ...template(
        ['transferee', 'successor'],
        (me, to, successor) =>
          say`${S(me)} is to hand over to ${S(successor)} now. So it no longer waits for ${S(to)}.`,
      ),
      ...template(
        ['transferee'],
        (me, to) => say`${S(to)} has not taken over in time. So ${S(me)} takes commands again.`,
      ),
    ],
  },
};
