/** What is said of PreVote, CheckQuorum, loyal voters and transfers of leadership. */
import { formatSpan } from '../core/numbers.ts';
import { type Group, membersWords } from '../membership/event-text.ts';
import { type HeadlineAndReason, pair } from '../core/sentence.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import type { RoleName, ServerId, Term } from '../../raft/core/types.ts';
import type { Micros } from '../../sim/state/types.ts';

const { amongGroup, hasHeard } = membersWords;
const leadsItself = say`It leads, so it wants no other leader.`;
/** LL-2. */
const honoursLease = say`It knows no leader, but a lease may still rest on it.`;

export const availabilityWords = {
  asksFirst: (me: ServerId, term: Term, waited: Micros, was: Exclude<RoleName, 'leader'>): HeadlineAndReason => {
    const time = formatSpan(waited);
    const why = {
      follower: say`It heard no current leader for ${time}. It starts the term only if a majority says yes.`,
      preCandidate: say`No majority said yes within ${time}.`,
      candidate: say`It did not win term ${T(term - 1)} within ${time}.`,
    };
    return pair(say`${S(me)} asks who would vote for it in term ${T(term)}`, why[was]);
  },
  wouldVote: (me: ServerId, candidate: ServerId): HeadlineAndReason =>
    pair(
      say`${S(me)} would vote for ${S(candidate)}`,
      say`It hears no leader, and ${S(candidate)}'s log is at least as up to date.`,
    ),
  refusesPreVote: (me: ServerId, candidate: ServerId, reason: RichText): HeadlineAndReason =>
    pair(say`${S(me)} would not vote for ${S(candidate)}`, reason),
  countsPreVote: (
    me: ServerId,
    from: ServerId,
    granted: boolean,
    votes: number,
    needed: number,
    group?: Group,
  ): HeadlineAndReason =>
    pair(
      granted ? say`${S(me)} hears yes from ${S(from)}` : say`${S(me)} hears no from ${S(from)}`,
      votes < needed
        ? say`${votes} of the ${needed}${amongGroup(group)} that it needs would vote for it.`
        : group === undefined
          ? say`${votes} would vote for it, so it starts the election.`
          : say`Enough old and new members would vote for it, so it starts the election.`,
    ),
  staysLoyal: (me: ServerId, candidate: ServerId, leader: ServerId): HeadlineAndReason =>
    pair(
      say`${S(me)} does not answer ${S(candidate)}`,
      me === leader
        ? leadsItself
        : leader === 0
          ? honoursLease
          : say`It hears ${S(leader)}, so it wants no other leader.`,
    ),
  missesLeader: (me: ServerId, leader: ServerId, waited: Micros): HeadlineAndReason =>
    leader === 0
      ? pair(say`${S(me)} may vote again`, say`It has waited ${formatSpan(waited)} for any lease to end.`)
      : pair(
          say`${S(me)} misses ${S(leader)}`,
          say`It has not heard ${S(leader)} for ${formatSpan(waited)}, and may vote for another.`,
        ),
  checksQuorum: (me: ServerId, heard: number, group?: Group, without = false): HeadlineAndReason =>
    pair(say`${S(me)} leads on`, say`${hasHeard(heard, group, without)}.`),
  resigns: (me: ServerId, heard: number, needed: number, group?: Group, without = false): HeadlineAndReason =>
    pair(say`${S(me)} steps down`, say`${hasHeard(heard, group, without)}, and needs ${needed}.`),
  handsOver: (me: ServerId, to: ServerId): HeadlineAndReason =>
    pair(say`${S(me)} hands over to ${S(to)}`, say`${S(me)} takes no commands meanwhile.`),
  letsLead: (me: ServerId, to: ServerId): HeadlineAndReason =>
    pair(say`${S(me)} tells ${S(to)} to start an election`, say`${S(to)}'s log is level with its own.`),
  leadsOn: (me: ServerId, to: ServerId): HeadlineAndReason =>
    pair(say`${S(me)} leads on`, say`${S(to)} has not taken over in time, so ${S(me)} takes commands again.`),
  startsAsAsked: (me: ServerId, term: Term, leader: ServerId): HeadlineAndReason =>
    pair(say`${S(me)} starts term ${T(term)} and votes for itself`, say`${S(leader)} has asked it to take over.`),
  startsAfterYes: (me: ServerId, term: Term): HeadlineAndReason =>
    pair(say`${S(me)} starts term ${T(term)} and votes for itself`, say`A majority said that it would vote for it.`),
  /** PV-3: it was asked about that term, and not in it. */
  termBegun: (term: Term, now: Term): RichText => say`It was asked about term ${T(term)}, and is in term ${T(now)}.`,
  /** PV-2: it may have heard that leader long ago, in the very term that it is asked about. */
  hasLeader: (me: ServerId, leader: ServerId): RichText =>
    me === leader
      ? leadsItself
      : leader === 0
        ? honoursLease
        : say`It takes ${S(leader)} for the leader, so it wants no other.`,
};
