/** Text for leader leases (diss. §6.4.1). */
import { formatClock } from '../core/numbers.ts';
import { S, say, T } from '../core/parts.ts';
import { RULE_IS_OFF } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';
import { noLeaseText } from './no-lease.ts';

export const LEASE_SENTENCES = {
  renewsLease: ({ round, until }, me) =>
    solidMarkSentence(
      'LL-1',
      say`${S(me)}'s lease runs to ${formatClock(until)} s on its clock`,
      say`A majority has answered its heartbeats of round ${round}.`,
    ),
  honoursLease: (_, me) =>
    solidMarkSentence('LL-2', say`${S(me)} stays loyal for a while`, say`A leader's lease may still rest on it.`),
} satisfies Partial<SentenceWriters>;

const FALLS_BACK = 'So the read goes by ReadIndex.';

const time = (at: number): string => `${formatClock(at)} s`;

export const LEASE_RULE_TEXT: RuleNarrations = {
  'LL-1': {
    acted: template(
      ['round', 'leaseUntil'],
      (me, round, until) =>
        say`A majority has answered round ${round}. Counted from when it began, the lease runs to ${time(until)} on ${S(me)}'s clock.`,
    ),
    refused: [
      ...template(['sentTimeoutNow'], (me) => say`${noLeaseText(me, 'sentTimeoutNow')} ${FALLS_BACK}`),
      ...template(['now', 'leaseUntil'], (me, now, until) =>
        until === 0
          ? say`${noLeaseText(me, 'notConfirmed')} ${FALLS_BACK}`
          : say`${S(me)}'s clock shows ${time(now)}, and its lease ended at ${time(until)}. ${FALLS_BACK}`,
      ),
    ],
  },
  'LL-2': {
    acted: template(
      [],
      (me) => say`A leader's lease may still rest on ${S(me)}. So it stays loyal for the shortest election timeout.`,
    ),
    refused: template(
      ['leases'],
      (me, leases) => say`${noLeaseText(me, leases === 0 ? 'leasesOff' : 'stickinessOff')} ${FALLS_BACK}`,
    ),
    broken: [
      ...template(['restarted'], (me) => say`${S(me)} may vote at once, though a lease may rest on it. ${RULE_IS_OFF}`),
      ...template([], (me) => say`${S(me)} relies on a lease, though its voters are not loyal. ${RULE_IS_OFF}`),
    ],
    decides: ['commanded', 'answersRead', 'renewsLease'],
  },
  'LL-3': {
    acted: template(
      ['now', 'leaseUntil'],
      (me, now, until) =>
        say`${S(me)}'s clock shows ${time(now)}, and its lease runs to ${time(until)}. So it asks nobody.`,
    ),
    refused: template(
      ['currentTerm'],
      (me, term) =>
        say`${S(me)} cannot use a lease until its commitIndex reaches an entry from term ${T(term)}. ${FALLS_BACK}`,
    ),
  },
  'LT-5': {
    acted: template(
      [],
      (me) =>
        say`Even loyal voters may vote for a successor. So ${S(me)} does without a lease for the rest of its term.`,
    ),
  },
};
