/** Text for reads at a server (diss. §6.4): ReadIndex, follower reads and monotonic reads. */
import { plural } from '../../sim/util/english.ts';
import { S, say, T } from '../core/parts.ts';
import { OBSOLETE_RESPONSE_REASON, RULE_IS_OFF, clientRedirectText } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';
import { valueText } from './client.ts';
import { noLeaseText } from './no-lease.ts';
import { notLeaderReasonText } from './requests.ts';

const CONFIRMED = 'A majority has confirmed it as leader since the read came.';

/** No rule allows the first two. */
const READ_BY = {
  any: '',
  leader: '',
  log: 'LR-2',
  readIndex: 'RI-3',
  lease: 'LL-3',
  follower: 'RI-4',
  applying: 'RI-4',
} as const;

export const READ_SENTENCES = {
  answersRead: ({ client, key, value, index, by }, me) => {
    const why = {
      any: 'It looks in its own store and asks nobody.',
      leader: 'It takes itself for the leader and asks nobody.',
      log: `The read is entry ${index}, which it has just applied.`,
      readIndex: CONFIRMED,
      lease: 'By its own clock its lease still holds, so it asks nobody.',
      follower: "It has applied the log as far as the leader's readIndex.",
      applying: `It has now applied the log up to ${index}, far enough for this read.`,
    };
    return solidMarkSentence(READ_BY[by], say`${S(me)} tells C${client} that ${valueText(key, value)}`, [why[by]]);
  },
  refusesRead: ({ client, leader, because }, me) => {
    const why = {
      notLeader: notLeaderReasonText(me, leader),
      noReadIndex: say`It has got no readIndex for this read.`,
      tooMany: say`Too many reads wait, and this is the oldest.`,
    };
    return hollowMarkSentence('CL-1', clientRedirectText(me, client, leader), why[because]);
  },
  holdsRead: ({ client, follower, leader, waitsFor, readIndex, round, noLease }, me) => {
    if (waitsFor === 'leader')
      return solidMarkSentence(
        'RI-5',
        say`${S(me)} asks ${S(leader)} for a readIndex`,
        say`C${client}'s read must see all that is committed.`,
      );
    const whose = follower !== 0 ? say`${S(follower)}'s` : client === 0 ? 'a' : `C${client}'s`;
    const why = {
      commit: say`Its commitIndex has not reached an entry from its own term yet.`,
      round: say`${noLease === null ? '' : say`${noLeaseText(me, noLease)} `}A majority must first answer its heartbeats of round ${round}.`,
      apply: say`It must first apply the log up to ${readIndex}${client === 0 ? '' : ', which the client has seen'}.`,
    };
    const headline = say`${S(me)} lets ${whose} read wait`;
    if (waitsFor === 'round') return solidMarkSentence('RI-2', headline, why.round);
    if (waitsFor === 'commit') return hollowMarkSentence('RI-1', headline, why.commit);
    // A read that has just arrived waits for entries only because its client has seen them.
    return hollowMarkSentence(client === 0 ? 'RI-4' : 'RI-6', headline, why.apply);
  },
  countsRound: ({ from, round, lacking, isOld }, me) =>
    hollowMarkSentence(
      'RI-3',
      say`${S(me)} hears from ${S(from)}, but a read still waits`,
      isOld
        ? say`This answers a message from before round ${round}, so it does not count.`
        : say`Round ${round} needs at least ${lacking} more ${plural(lacking, 'answer', 'answers')}.`,
    ),
  answersFollower: ({ follower, readIndex }, me) =>
    readIndex === null
      ? hollowMarkSentence(
          'RI-5',
          say`${S(me)} gives ${S(follower)} no readIndex`,
          say`It cannot confirm that it leads the term in which ${S(follower)} asked.`,
        )
      : solidMarkSentence('RI-3', say`${S(me)} gives ${S(follower)} the readIndex ${readIndex}`, [CONFIRMED]),
} satisfies Partial<SentenceWriters>;

const applied = (index: number): string => (index === 0 ? 'has applied nothing' : `has applied all up to ${index}`);

export const READ_RULE_TEXT: RuleNarrations = {
  'CL-1': {
    refused: template(['leaderId'], (me, leader) =>
      leader === 0
        ? say`${S(me)} cannot serve the read, and knows no leader to name.`
        : say`${S(me)} cannot serve the read. It names ${leader === me ? 'itself' : S(leader)} as the leader.`,
    ),
  },
  'RI-1': {
    refused: template(
      ['currentTerm', 'commitIndex'],
      (me, term, index) =>
        say`${S(me)}'s commitIndex ${index} covers no entry from term ${T(term)}, so it may be too low. The read waits.`,
    ),
    broken: template(
      ['currentTerm'],
      (me, term) => say`${S(me)} trusts its commitIndex, which covers no entry from term ${T(term)}. ${RULE_IS_OFF}`,
    ),
    decides: ['holdsRead', 'answersRead', 'answersFollower'],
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
    broken: template(
      ['needed'],
      (me, needed) => say`${S(me)} does not wait for a majority of ${needed} to confirm that it leads. ${RULE_IS_OFF}`,
    ),
    decides: ['answersRead', 'answersFollower'],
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
    reason: template([], () => OBSOLETE_RESPONSE_REASON),
  },
  'RI-6': {
    refused: template(
      ['seen', 'lastApplied'],
      (me, seen, last) => say`The client has seen entry ${seen}, but ${S(me)} ${applied(last)}. So the read waits.`,
    ),
  },
};
