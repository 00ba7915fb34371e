/** What is said of a server that serves clients: its answers, the reads that wait, its lease and its sessions. */
import type { ServerId } from '../../raft/core/types.ts';
import { plural } from '../../sim/util/english.ts';
import type { HappeningOf as Of } from '../../history/describe/happening.ts';
import { commandName, valueText } from './client-text.ts';
import { noLeaseText } from './no-lease.ts';
import { formatClock } from '../core/numbers.ts';
import { type HeadlineAndReason, pair } from '../core/sentence.ts';
import { type RichText, S, say } from '../core/parts.ts';

const CONFIRMED = 'A majority has confirmed it as leader since the read came.';

const sendsAway = (me: ServerId, client: number, leader: ServerId): RichText =>
  leader === 0 || leader === me ? say`${S(me)} turns C${client} away` : say`${S(me)} sends C${client} to ${S(leader)}`;
const doesNotLead = (me: ServerId, leader: ServerId): RichText =>
  leader === 0
    ? say`It does not lead, and it knows no leader.`
    : say`${S(me)} does not lead. It takes ${S(leader)} for the leader.`;

export const servingWords = {
  redirectsClient: (me: ServerId, { client, leader, transferee }: Of<'redirectsClient'>): HeadlineAndReason =>
    pair(
      sendsAway(me, client, leader),
      transferee === undefined
        ? doesNotLead(me, leader)
        : say`It is handing over to ${S(transferee)}, and takes no commands meanwhile.`,
    ),
  answersClient: (me: ServerId, { client, command, status, result }: Of<'answersClient'>): HeadlineAndReason => {
    if (status === 'unknown')
      return pair(
        say`${S(me)} cannot tell C${client} the fate of ${commandName(command)}`,
        say`It stopped leading before the entry was applied.`,
      );
    const answers = {
      applied: [`${command} is done`, 'The entry is applied, so the answer can stand.'],
      registered: [`its session is ${result}`, 'The entry that opens it is applied.'],
      repeated: [`${command} is done`, 'It repeats the answer that the session has stored.'],
      expired: [`${command} is refused`, 'It can no longer tell whether this is a repeat.'],
    } as const;
    const [answer, why] = answers[status];
    return pair(say`${S(me)} answers C${client}: ${answer}`, [why]);
  },
  answersRead: (me: ServerId, { client, key, value, index, by }: Of<'answersRead'>): HeadlineAndReason => {
    const why = {
      any: 'It looks in its own store and asks nobody.',
      leader: 'It takes itself for the leader and asks nobody.',
      log: `The read is entry ${index}, which it has just applied.`,
      readIndex: CONFIRMED,
      lease: 'By its own clock its lease still holds, so it asks nobody.',
      follower: "It has applied the log as far as the leader's readIndex.",
      applying: `It has now applied the log up to ${index}, far enough for this read.`,
    };
    return pair(say`${S(me)} tells C${client} that ${valueText(key, value)}`, [why[by]]);
  },
  refusesRead: (me: ServerId, { client, leader, because }: Of<'refusesRead'>): HeadlineAndReason => {
    const why = {
      notLeader: doesNotLead(me, leader),
      noReadIndex: say`It has got no readIndex for this read.`,
      tooMany: say`Too many reads wait, and this is the oldest.`,
    };
    return pair(sendsAway(me, client, leader), why[because]);
  },
  holdsRead: (
    me: ServerId,
    { client, follower, leader, waitsFor, readIndex, round, noLease }: Of<'holdsRead'>,
  ): HeadlineAndReason => {
    if (waitsFor === 'leader')
      return pair(
        say`${S(me)} asks ${S(leader)} for a readIndex`,
        say`C${client}'s read must see all that is committed.`,
      );
    const whose = follower !== 0 ? say`${S(follower)}'s` : client === 0 ? 'a' : `C${client}'s`;
    const why = {
      commit: say`Its commitIndex has not reached an entry from its own term yet.`,
      round: say`${noLease === null ? '' : say`${noLeaseText(me, noLease)} `}A majority must first answer its heartbeats of round ${round}.`,
      apply: say`It must first apply the log up to ${readIndex}${client === 0 ? '' : ', which the client has seen'}.`,
    };
    return pair(say`${S(me)} lets ${whose} read wait`, why[waitsFor]);
  },
  countsRound: (me: ServerId, { from, round, lacking, isOld }: Of<'countsRound'>): HeadlineAndReason =>
    pair(
      say`${S(me)} hears from ${S(from)}, but a read still waits`,
      isOld
        ? say`This answers a message from before round ${round}, so it does not count.`
        : say`Round ${round} needs at least ${lacking} more ${plural(lacking, 'answer', 'answers')}.`,
    ),
  answersFollower: (me: ServerId, { follower, readIndex }: Of<'answersFollower'>): HeadlineAndReason =>
    readIndex === null
      ? pair(
          say`${S(me)} gives ${S(follower)} no readIndex`,
          say`It cannot confirm that it leads the term in which ${S(follower)} asked.`,
        )
      : pair(say`${S(me)} gives ${S(follower)} the readIndex ${readIndex}`, [CONFIRMED]),
  renewsLease: (me: ServerId, { round, until }: Of<'renewsLease'>): HeadlineAndReason =>
    pair(
      say`${S(me)}'s lease runs to ${formatClock(until)} s on its clock`,
      say`A majority has answered its heartbeats of round ${round}.`,
    ),
  honoursLease: (me: ServerId): HeadlineAndReason =>
    pair(say`${S(me)} stays loyal for a while`, say`A leader's lease may still rest on it.`),
  opensSession: (me: ServerId, { session }: Of<'opensSession'>): HeadlineAndReason =>
    pair(say`${S(me)} opens session ${session}`, say`Entry ${session} registers a client.`),
  expiresSession: (me: ServerId, { session }: Of<'expiresSession'>): HeadlineAndReason =>
    pair(say`${S(me)} lets session ${session} expire`, say`A new one needs room, and this one was used longest ago.`),
  skipsCommand: (me: ServerId, { index, command, session, rule }: Of<'skipsCommand'>): HeadlineAndReason => {
    const why = {
      'CL-3': `Entry ${index} repeats a command of session ${session}.`,
      'CL-4': `Session ${session} has expired, so nobody can tell if entry ${index} is a repeat.`,
      'CL-7': `The client of session ${session} no longer waits for entry ${index}.`,
    };
    return pair(say`${S(me)} does not execute ${command}${rule === 'CL-3' ? ' again' : ''}`, [why[rule]]);
  },
};
