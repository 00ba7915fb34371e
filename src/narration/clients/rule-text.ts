/** The rules for sessions, reads and leases as they met their values. */
import type { RuleId } from '../../raft/catalog/index.ts';
import { plural } from '../../sim/util/english.ts';
import { noLeaseText } from './no-lease.ts';
import { formatClock } from '../core/numbers.ts';
import { S, say, T } from '../core/parts.ts';
import { type RuleTemplates, template } from '../core/rule-templates.ts';

const SERIAL = ['clientId', 'sequenceNum'] as const;
const FALLS_BACK = 'So the read goes by ReadIndex.';
const time = (at: number): string => `${formatClock(at)} s`;
const applied = (index: number): string => (index === 0 ? 'has applied nothing' : `has applied all up to ${index}`);

export const clientsRules: Readonly<Partial<Record<RuleId, RuleTemplates>>> = {
  'CL-1': {
    refused: template(['leaderId'], (me, leader) =>
      leader === 0
        ? say`${S(me)} cannot serve the read, and knows no leader to name.`
        : say`${S(me)} cannot serve the read. It names ${leader === me ? 'itself' : S(leader)} as the leader.`,
    ),
  },
  'CL-2': {
    acted: template(['clientId'], (me, id) => say`Entry ${id} registers a client. So ${S(me)} opens session ${id}.`),
  },
  'CL-3': {
    acted: template(
      SERIAL,
      (me, id, number) =>
        say`Command ${number} of session ${id} is new. So ${S(me)} executes it and stores the answer.`,
    ),
    refused: template(
      SERIAL,
      (me, id, number) =>
        say`Command ${number} of session ${id} has an answer already. So ${S(me)} does not execute it again.`,
    ),
  },
  'CL-4': {
    refused: template(
      SERIAL,
      (me, id, number) =>
        say`Session ${id} has expired, and its answers with it. So ${S(me)} does not execute its command ${number}.`,
    ),
  },
  'CL-5': {
    acted: template(
      ['clientId', 'most'],
      (me, id, most) =>
        say`${S(me)} keeps ${most} ${plural(most, 'session', 'sessions')} at most. Session ${id} was used longest ago, so it expires.`,
    ),
  },
  'CL-7': {
    refused: template(
      SERIAL,
      (me, id, number) =>
        say`The client of session ${id} no longer waits for command ${number}. So ${S(me)} does not execute it.`,
    ),
  },
  'RI-1': {
    refused: template(
      ['currentTerm', 'commitIndex'],
      (me, term, index) =>
        say`${S(me)}'s commitIndex ${index} covers no entry from term ${T(term)}, so it may be too low. The read waits.`,
    ),
  },
  'RI-2': {
    acted: template(
      ['readIndex', 'round'],
      (me, index, round) =>
        say`${S(me)} notes ${index} as the readIndex. Only answers to round ${round} or later count for this read.`,
    ),
  },
  'RI-3': {
    acted: template(
      ['round', 'heard', 'needed'],
      (me, round, heard, needed) =>
        say`Round ${round} has ${heard} ${plural(heard, 'voter', 'voters')} behind it, and needs ${needed}. So ${S(me)} still led when the read came.`,
    ),
  },
  'RI-4': {
    acted: template(
      ['readIndex', 'lastApplied'],
      (me, index, last) => say`The read needs entry ${index}, and ${S(me)} ${applied(last)}. So it answers.`,
    ),
    refused: template(
      ['readIndex', 'lastApplied'],
      (me, index, last) => say`The read needs entry ${index}, but ${S(me)} ${applied(last)}. So the read waits.`,
    ),
  },
  'RI-5': {
    acted: template(
      ['leaderId'],
      (me, leader) => say`${S(me)} may be behind. So it asks ${S(leader)} how far the log is committed.`,
    ),
    refused: template(['follower', 'term', 'currentTerm'], (me, follower, term, now) =>
      term === now
        ? say`${S(me)} does not lead term ${T(term)}. So ${S(follower)} gets no readIndex.`
        : say`${S(follower)} asked in term ${T(term)}, but ${S(me)} is in term ${T(now)}. So it gives no readIndex.`,
    ),
  },
  'RI-6': {
    refused: template(
      ['seen', 'lastApplied'],
      (me, seen, last) => say`The client has seen entry ${seen}, but ${S(me)} ${applied(last)}. So the read waits.`,
    ),
  },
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
