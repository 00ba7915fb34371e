/**
 * Every word of the narration, in English. Another language is another value of the type `Words`.
 * Present tense, active, subject first, one fact a sentence, at most 16 words. A `Pair` is what happened and why.
 */
import { FIRST_CLIENT } from '../../sim/commands/params.ts';
import { plural } from '../../sim/util/english.ts';
import type { Index, RoleName, ServerId, Term } from '../../raft/core/types.ts';
import { CLIENT, type LossReason, type MessageKind, type Micros } from '../../sim/state/types.ts';
import { availabilityWords } from '../availability/event-text.ts';
import { clientWords, commandName } from '../clients/client-text.ts';
import { formatSpan } from '../core/numbers.ts';
import { type Group, membersWords } from '../membership/event-text.ts';
import { offWords } from './broken-rule-text.ts';
import { pair } from '../core/sentence.ts';
import { type TextPart, type RichText, S, say, T } from '../core/parts.ts';
import { servingWords } from '../clients/server-text.ts';
import { snapshotWords } from '../snapshots/event-text.ts';
import { violationText } from '../safety/violation-text.ts';

const entries = (first: Index, last: Index): RichText =>
  first === last
    ? say`entry ${first}`
    : last === first + 1
      ? say`entries ${first} and ${last}`
      : say`entries ${first} to ${last}`;
const { fromGroup } = membersWords;
const end = (id: ServerId, client: number): TextPart => (id === CLIENT ? `C${client}` : S(id));
/** What is lost, said of its sender: "The vote from S3". */
const carried: Readonly<Record<MessageKind, (from: ServerId, to: ServerId, client: number) => RichText>> = {
  voteRequest: (from) => say`The vote request from ${S(from)}`,
  voteGranted: (from) => say`The vote from ${S(from)}`,
  voteRefused: (from) => say`The refusal from ${S(from)}`,
  heartbeat: (from) => say`The heartbeat from ${S(from)}`,
  append: (from) => say`The append from ${S(from)}`,
  stored: (from) => say`The answer from ${S(from)}`,
  mismatch: (from) => say`The refusal from ${S(from)}`,
  oldTerm: (from) => say`The refusal from ${S(from)}`,
  snapshot: (from) => say`A part of the snapshot from ${S(from)}`,
  snapshotPart: (from) => say`The answer from ${S(from)}`,
  preVoteRequest: (from) => say`The pre-vote request from ${S(from)}`,
  preVoteGranted: (from) => say`The pre-vote from ${S(from)}`,
  preVoteRefused: (from) => say`The refusal from ${S(from)}`,
  timeoutNow: (from) => say`The call to lead from ${S(from)}`,
  readIndexRequest: (from) => say`The request for a readIndex from ${S(from)}`,
  readIndexGranted: (from) => say`The readIndex from ${S(from)}`,
  readIndexRefused: (from) => say`The refusal from ${S(from)}`,
  clientRequest: (_, to, client) => say`C${client}'s request to ${S(to)}`,
  clientAnswer: (from, _, client) => say`The answer from ${S(from)} to C${client}`,
};

const lostBecause: Readonly<Record<LossReason, (from: TextPart | RichText, to: TextPart | RichText) => RichText>> = {
  loss: (_, to) => say`The network loses it on the way to ${to}.`,
  cut: (from, to) => say`The link from ${from} to ${to} is cut.`,
  down: (_, to) => say`${to} is down.`,
  dropped: (_, to) => say`You drop it on the way to ${to}.`,
};

export const english = {
  /** Speech: headline and reason in one breath when they are short enough. */
  joint: { colon: ': ', stop: '. ' },
  nothing: (me: ServerId): RichText => (me === 0 ? say`Nothing changes` : say`Nothing changes at ${S(me)}`),

  boots: (me: ServerId) => pair(say`${S(me)} boots`, say`It starts as a follower and waits for a leader.`),
  startsElection: (me: ServerId, term: Term, waited: Micros, again: boolean) =>
    pair(
      say`${S(me)} starts term ${T(term)} and votes for itself`,
      again
        ? say`It did not win term ${T(term - 1)} within ${formatSpan(waited)}.`
        : say`It heard no current leader and gave no vote for ${formatSpan(waited)}.`,
    ),
  sendsHeartbeats: (me: ServerId, term: Term, carriedEntries: number, alone = false) =>
    alone
      ? pair(say`${S(me)} still leads`, say`It is the only server, so there is nobody to tell.`)
      : carriedEntries === 0
        ? pair(
            say`${S(me)} tells everyone it still leads`,
            say`Heartbeats of term ${T(term)} restart the followers' election timers.`,
          )
        : pair(say`${S(me)} sends entries again`, say`Some servers have not confirmed them yet.`),
  votes: (me: ServerId, candidate: ServerId) =>
    pair(
      say`${S(me)} votes for ${S(candidate)}`,
      say`It remembers no other vote, and ${S(candidate)}'s log is at least as up to date.`,
    ),
  votesAgain: (me: ServerId, candidate: ServerId, term: Term) =>
    pair(
      say`${S(me)} repeats its vote for ${S(candidate)}`,
      say`It already voted for ${S(candidate)} in term ${T(term)}.`,
    ),
  refusesVote: (me: ServerId, candidate: ServerId, reason: RichText) =>
    pair(say`${S(me)} refuses ${S(candidate)}`, reason),
  /** `group`: JC-1, whose votes are counted. */
  countsGranted: (me: ServerId, from: ServerId, have: number, needed: number, of: number, group?: Group) =>
    have < needed
      ? pair(
          say`${S(me)} has ${have} of the ${needed} votes it needs${fromGroup(group)}`,
          say`${S(from)} voted for it.`,
        )
      : pair(say`${S(me)} counts the vote of ${S(from)}`, say`It has ${have} of ${of} votes${fromGroup(group)}.`),
  countsRefused: (me: ServerId, from: ServerId, have: number, needed: number, group?: Group) =>
    pair(
      say`${S(me)} counts a refusal from ${S(from)}`,
      say`It has ${have} of the ${needed} votes it needs${fromGroup(group)}.`,
    ),
  becomesLeader: (me: ServerId, term: Term, have: number, of: number, both = false) =>
    pair(
      say`${S(me)} leads term ${T(term)}`,
      both
        ? membersWords.bothVoted
        : of === 1
          ? say`There is only one voter, so one vote is enough.`
          : say`It has ${have} of ${of} votes.`,
    ),
  adoptsTerm: (me: ServerId, term: Term, from: ServerId, was: RoleName) =>
    was === 'follower' || was === 'preCandidate'
      ? pair(say`${S(me)} enters term ${T(term)}`, say`A message from ${S(from)} carries that term.`)
      : pair(
          say`${S(me)} sees term ${T(term)}, so it steps down`,
          was === 'leader'
            ? say`A message from ${S(from)} ends its leadership.`
            : say`A message from ${S(from)} ends its election.`,
        ),
  followsLeader: (me: ServerId, leader: ServerId, term: Term, was: Exclude<RoleName, 'leader'>) =>
    pair(
      was === 'candidate' ? say`${S(me)} gives up its election` : say`${S(me)} follows ${S(leader)}`,
      was === 'preCandidate'
        ? say`${S(leader)} leads term ${T(term)}, so ${S(me)} no longer asks who would vote for it.`
        : say`${S(leader)} leads term ${T(term)}.`,
    ),
  /** `untimed`: it is no voter, so it waits for no other leader (LN-1). */
  hearsHeartbeat: (me: ServerId, leader: ServerId, term: Term, untimed = false) =>
    pair(
      say`${S(me)} hears ${S(leader)}`,
      untimed
        ? say`${S(leader)} leads term ${T(term)}. ${S(me)} is no voter, so it has no timer to restart.`
        : say`${S(leader)} leads term ${T(term)}, so the timer starts anew.`,
    ),
  stores: (me: ServerId, first: Index, last: Index) =>
    pair(
      say`${S(me)} stores ${entries(first, last)}`,
      first === 1
        ? say`Nothing comes before entry 1, so it always fits.`
        : say`Entry ${first - 1} matches, so ${entries(first, last)} can follow.`,
    ),
  hasAlready: (me: ServerId, last: Index) =>
    pair(
      say`${S(me)} adds nothing to its log`,
      last === 0 ? say`The append brings no entry.` : say`It has everything up to ${last} already.`,
    ),
  refusesEntries: (me: ServerId, leader: ServerId, reason: RichText) =>
    pair(say`${S(me)} refuses the append from ${S(leader)}`, reason),
  removes: (me: ServerId, first: Index, last: Index, term: Term) =>
    pair(
      say`${S(me)} removes its ${entries(first, last)}`,
      say`Entry ${first} of term ${T(term)} conflicts with what the leader sends.`,
    ),
  stepsDownAndRemoves: (me: ServerId, first: Index, last: Index) =>
    say`${S(me)} steps down and removes its ${entries(first, last)}`,
  waitsForCopies: (me: ServerId, index: Index, copies: number, needed: number, group?: Group) =>
    pair(
      say`${S(me)} cannot advance commitIndex to ${index} yet`,
      say`It counts ${copies} ${plural(copies, 'copy', 'copies')}${membersWords.atGroup(group)} and needs ${needed}.`,
    ),
  /** `as`: why this copy does not count. */
  countsCopy: (me: ServerId, from: ServerId, index: Index, copies: number, as?: 'learner' | 'none') =>
    index === 0
      ? pair(say`${S(me)} hears back from ${S(from)}`, say`The answer confirms no entry.`)
      : pair(
          say`${S(me)} hears from ${S(from)}, which confirmed entry ${index}`,
          as === undefined
            ? say`It counts ${copies} ${plural(copies, 'copy', 'copies')}.`
            : membersWords.doesNotCount(from, as),
        ),
  stepsBack: (me: ServerId, follower: ServerId, nextIndex: Index, was: Index) =>
    pair(
      say`${S(me)} steps back to entry ${nextIndex} for ${S(follower)}`,
      say`${S(follower)} could not build on entry ${was - 1}.`,
    ),
  commits: (me: ServerId, last: Index, copies: number, of: number, term: Term, both = false) =>
    pair(
      say`${S(me)} advances commitIndex to ${last}`,
      both
        ? membersWords.bothHold(last)
        : of === 1
          ? say`The only voter has stored it.`
          : say`It counts ${copies} copies on ${of} servers, and entry ${last} is of its term ${T(term)}.`,
    ),
  learnsCommit: (me: ServerId, first: Index, last: Index, leader: ServerId) =>
    pair(
      say`${S(me)} learns that ${entries(first, last)} ${plural(last - first + 1, 'is', 'are')} committed`,
      say`${S(leader)} says so, and its message fits the log.`,
    ),
  /** Of a follower that had no right to learn so. */
  takesForCommitted: (me: ServerId, first: Index, last: Index): RichText =>
    say`${S(me)} treats ${entries(first, last)} as committed`,
  mustNotCommit: (me: ServerId, index: Index, term: Term) =>
    pair(
      say`${S(me)} must not advance commitIndex to ${index} yet`,
      say`Entry ${index} has enough copies, but is from the earlier term ${T(term)}.`,
    ),
  applies: (me: ServerId, index: Index, command: string) =>
    command === ''
      ? pair(say`${S(me)} applies entry ${index}`, say`It is a no-op, so it changes nothing.`)
      : pair(say`${S(me)} applies ${commandName(command)}`, say`Its commitIndex covers entry ${index}.`),
  takesCommand: (me: ServerId, index: Index, command: string, term: Term, client: number) =>
    command === ''
      ? pair(say`${S(me)} adds a no-op as entry ${index}`, say`A new leader begins with an entry of its own term.`)
      : pair(
          say`${S(me)} takes ${commandName(command)} as entry ${index}`,
          say`C${client} asked, and ${S(me)} leads term ${T(term)}.`,
        ),
  /** `adopts`: the message has brought a new term, which counts all the same (TM-1). */
  ignores: (me: ServerId, from: ServerId, reason: RichText, adopts: boolean) =>
    pair(
      adopts
        ? say`${S(me)} takes only the term from ${S(from)}'s message`
        : say`${S(me)} ignores a message from ${S(from)}`,
      reason,
    ),
  writesDisk: (me: ServerId, last: Index) =>
    pair(
      say`${S(me)} finishes a disk write`,
      last === 0
        ? say`A crash can no longer lose what it wrote: term and vote.`
        : say`A crash can no longer lose what it wrote: term, vote and log up to ${last}.`,
    ),
  lost: (from: ServerId, to: ServerId, message: MessageKind, why: LossReason, client = FIRST_CLIENT) =>
    pair(say`${carried[message](from, to, client)} is lost`, lostBecause[why](end(from, client), end(to, client))),
  waits: (me: ServerId, from: ServerId, message: MessageKind | 'write', client = FIRST_CLIENT) =>
    pair(
      message === 'write'
        ? say`A disk write of ${S(me)} waits`
        : say`${carried[message](from, me, client)} waits at ${S(me)}`,
      say`${S(me)} stands still and handles it on resume.`,
    ),

  commandRefused: (label: string): RichText => say`${label}: nothing changes`,

  /** Why a vote, an append or an answer was refused. */
  because: {
    termOver: (term: Term, now: Term): RichText =>
      say`The request is of term ${T(term)}, and this server is in term ${T(now)}.`,
    votedFor: (me: ServerId, other: ServerId, term: Term): RichText =>
      me === other
        ? say`It already voted for itself in term ${T(term)}.`
        : say`It already voted for ${S(other)} in term ${T(term)}.`,
    logOlder: (candidate: ServerId, theirs: Term, me: ServerId, mine: Term): RichText =>
      say`${S(candidate)}'s log ${theirs === 0 ? 'is empty' : say`ends in term ${T(theirs)}`}, ${S(me)}'s ends in term ${T(mine)}.`,
    logShorter: (candidate: ServerId, theirs: Index, me: ServerId, mine: Index): RichText =>
      say`${S(candidate)}'s log ends at entry ${theirs}, ${S(me)}'s at entry ${mine}.`,
    nothingAt: (index: Index): RichText => say`It has nothing at ${index} to build on.`,
    otherTermAt: (index: Index, mine: Term, theirs: Term): RichText =>
      say`Its entry ${index} is from term ${T(mine)}, not from term ${T(theirs)}.`,
    lateAnswer: (term: Term): RichText => say`It is an answer from an earlier term, ${T(term)}.`,
    asksNoMore: say`It answers a question that is no longer asked.`,
    oldAnswer: say`It answers an older append, so it says nothing new.`,
    confirmedBefore: (index: Index): RichText => say`Entry ${index} was confirmed before, so nextIndex stays.`,
    knowsMore: say`Its leaderCommit is lower, so commitIndex stays.`,
    noNextPart: say`This part of the snapshot is not the one that comes next.`,
    laterPart: say`It confirms a part of the snapshot that is no longer waited for.`,
    followsNoMore: say`It does not follow the leader that wants it to take over.`,
    leadsItself: (term: Term): RichText => say`It leads term ${T(term)} itself.`,
    rule: (rule: string): RichText => say`Rule ${rule} does not allow it.`,
  },

  ...membersWords,
  ...availabilityWords,
  ...snapshotWords,
  ...clientWords,
  ...servingWords,

  off: offWords,
  violation: violationText,
};

export type Words = typeof english;
