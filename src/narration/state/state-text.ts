/** The words for how things stand: the headline and the names of things. Another language is another value. */
import { plural } from '../../sim/util/english.ts';
import type { Index, ServerId, Term } from '../../raft/core/types.ts';
import type { QuorumStatus } from '../../sim/analysis/quorum-status.ts';
import type { EntryReplication } from '../../sim/analysis/commit-progress.ts';
import type { MessageKind, Micros } from '../../sim/state/types.ts';
import { formatClock, formatSpan } from '../core/numbers.ts';
import { listOf, lowercaseFirst, type RichText, S, say, T } from '../core/parts.ts';
import type { ServerView } from './cluster-view.ts';
import { violationText } from '../safety/violation-text.ts';

const servers = (ids: readonly ServerId[]): RichText => listOf(ids.map(S), 'and');
/** Up to four by name, more by their number. */
const named = (ids: readonly ServerId[]): RichText =>
  ids.length <= MOST_NAMED ? servers(ids) : [`${ids.length} servers`];
const votes = (n: number): string => `${n} ${plural(n, 'vote', 'votes')}`;

/** Why a candidate that has voted for itself may have none. */
const whyNone = (n: number): string => (n === 0 ? ' No vote counts before it is on disk.' : '');

type Reads = NonNullable<ServerView['reads']>;
function readsWait({ count, waitsFor, readIndex }: Reads): string {
  const awaited = {
    commit: 'a commit in its term',
    round: 'a majority to answer',
    leader: 'a readIndex',
    apply: `entry ${readIndex} to be applied`,
  };
  return `${count === 1 ? 'a read waits' : `${count} reads wait, the oldest`} for ${awaited[waitsFor]}`;
}

/** More are counted. */
const MOST_NAMED = 4;

/** Whose majority is meant: all servers, or where not all are voters, the members, or the old or the new ones (JC-1). */
const among = ({ of, group }: Pick<QuorumStatus, 'of' | 'group'>, size: number): string =>
  group === undefined
    ? of === size
      ? 'servers'
      : plural(of, 'member', 'members')
    : `${group} ${plural(of, 'member', 'members')}`;
const onDisks = ({ agreed, ...all }: Pick<QuorumStatus, 'agreed' | 'of' | 'group'>, size: number): string =>
  among(all, size) === 'servers'
    ? `on ${agreed} of ${size} ${plural(size, 'disk', 'disks')}`
    : `on the disks of ${agreed} of ${all.of} ${among(all, size)}`;
const inheritedOn = (entry: EntryReplication, size: number): RichText =>
  say`Entry ${entry.index} of term ${T(entry.term)} is ${onDisks(entry, size)}.`;
const from = ({ group }: QuorumStatus): string => (group === undefined ? '' : ` from the ${group} members`);
const bothAgree = say`While the members change, the old and the new ones must both agree.`;

interface Tally {
  readonly id: ServerId;
  readonly votes: number;
  /** It is a voter, so its own vote counts as soon as its disk has it. */
  readonly counts: boolean;
}
const messageKinds: Readonly<Record<MessageKind, string>> = {
  voteRequest: 'Vote request',
  voteGranted: 'Vote granted',
  voteRefused: 'Vote refused',
  heartbeat: 'Heartbeat',
  append: 'Append',
  stored: 'Stored',
  mismatch: 'Log mismatch',
  oldTerm: 'Refusal for an old term',
  snapshot: 'Part of a snapshot',
  snapshotPart: 'Part stored',
  preVoteRequest: 'Pre-vote request',
  preVoteGranted: 'Pre-vote granted',
  preVoteRefused: 'Pre-vote refused',
  timeoutNow: 'Call to lead',
  readIndexRequest: 'Which readIndex?',
  readIndexGranted: 'readIndex',
  readIndexRefused: 'No readIndex',
  clientRequest: 'Client request',
  clientAnswer: 'Answer to the client',
};

export const STATE_TEXT = {
  violation: violationText,
  broken: (what: RichText, name = 'Safety'): RichText => say`${name} broken: ${lowercaseFirst(what)}`,
  fewServers: (up: QuorumStatus, size: number): RichText =>
    say`No majority: ${up.agreed} of ${up.of} ${among(up, size)} ${plural(up.agreed, 'is', 'are')} up`,
  fewLinks: say`No majority: too few servers can talk`,
  nobodyCanWin: say`Nobody can win.`,
  nobodyCanWinBut: (leader: ServerId, term: Term): RichText =>
    say`Nobody can win a newer term. ${S(leader)} leads term ${T(term)}, but can commit nothing new.`,

  asks: (id: ServerId): RichText => say`${S(id)} asks for votes`,
  /** Its requests may still wait for its disk (PS-1). */
  wantsVotes: (id: ServerId): RichText => say`${S(id)} wants votes`,
  needs: (id: ServerId, { agreed, needed }: QuorumStatus): RichText =>
    say`Election: ${S(id)} needs ${needed - agreed} more ${plural(needed - agreed, 'vote', 'votes')}`,
  /** `ask`: all of them do, and none waits for its disk. */
  rivals: (ids: readonly ServerId[], ask: boolean): RichText =>
    say`Election: ${named(ids)} ${ask ? 'ask for' : 'want'} votes`,
  cannotWin: (id: ServerId, term: Term): RichText => say`${S(id)} cannot win term ${T(term)}`,
  /** `of`: so many are asked. */
  refusals: (refused: number, of: number, size: number): RichText =>
    say`${refused} of ${of} ${among({ of }, size)} ${plural(refused, 'refuses', 'refuse')} to vote for it.`,
  split: (term: Term): RichText => say`Nobody won term ${T(term)}`,
  votesEach: (tallies: readonly Tally[]): RichText => {
    const [first, ...rest] = tallies;
    if (rest.length > 0 && rest.every((other) => other.votes === first!.votes))
      return say`${servers(tallies.map(({ id }) => id))} have ${votes(first!.votes)} each.${tallies.every(({ counts }) => counts) ? whyNone(first!.votes) : ''}`;
    const each = tallies.map((tally, i) =>
      i === 0 ? say`${S(tally.id)} has ${votes(tally.votes)}` : say`${S(tally.id)} has ${tally.votes}`,
    );
    return say`${listOf(each, 'and')}.`;
  },
  /** `counts`: as in `Tally`; else it has been removed and may not know (MC-10). */
  votesSoFar: (votes: QuorumStatus, counts: boolean): RichText =>
    counts
      ? say`It has ${votes.agreed} of the ${votes.needed} votes it needs${from(votes)}.${votes.group === undefined ? whyNone(votes.agreed) : ''}`
      : say`It has ${votes.agreed} of ${votes.needed} ${plural(votes.needed, 'vote', 'votes')}. It is no voter, so its own does not count.`,
  reaches: (reach: QuorumStatus, size: number): RichText =>
    among(reach, size) === 'servers'
      ? say`It reaches ${reach.agreed} of ${size} servers, itself included, and needs ${reach.needed}.`
      : say`It can count on ${reach.agreed} of ${reach.of} ${among(reach, size)}, and needs ${reach.needed}.`,
  /** Its messages arrive at `ids`, and the way back is cut; `voted`: they have all voted for it. */
  unheard: (ids: readonly ServerId[], voted: boolean): RichText => {
    const who = named(ids);
    const answers = ids.length === 1 ? 'the answer' : 'their answers';
    const all = ids.length === 1 ? 'it' : ids.length === 2 ? 'both' : 'all';
    return voted
      ? say`It reaches ${who}: ${all} voted for it, but ${answers} cannot get back.`
      : say`It reaches ${who}, but ${answers} cannot get back.`;
  },

  leads: (id: ServerId, term: Term): RichText => say`${S(id)} leads term ${T(term)}`,
  leadsInVain: (id: ServerId, term: Term): RichText => say`${S(id)} leads term ${T(term)}, but can commit nothing new`,
  leftBehind: say`Too many servers are in a newer term.`,
  /** CQ-1: no majority answers it. */
  stepsDownSoon: 'It steps down if that lasts.',
  /** Who hears a leader that can commit nothing keeps `rivals` from replacing it. */
  inTheWay: (loyal: readonly ServerId[], leader: ServerId, rivals: readonly ServerId[]): RichText =>
    say`${named(loyal)} still ${plural(loyal.length, 'hears', 'hear')} ${S(leader)}, so ${named(rivals)} cannot replace it.`,

  asksFirst: (ids: readonly ServerId[]): RichText =>
    ids.length === 1 ? say`${servers(ids)} asks who would vote for it` : say`${named(ids)} ask who would vote for them`,
  countsOn: (votes: QuorumStatus, term: Term): RichText =>
    votes.group === undefined
      ? say`It can count on ${votes.agreed} of the ${votes.needed} votes it needs to start term ${T(term)}.`
      : say`It can count on ${votes.agreed} votes${from(votes)}, and needs ${votes.needed}.`,
  eachNeeds: ({ needed, group }: QuorumStatus): RichText =>
    group === undefined ? say`Whoever hears yes from a majority starts a term. That takes ${needed}.` : bothAgree,

  handsOver: (leader: ServerId, to: ServerId): RichText => say`${S(leader)} hands over to ${S(to)}`,
  /** `behind`: the successor does not have the whole log yet. */
  untilItLeads: (leader: ServerId, to: ServerId, behind: boolean): RichText =>
    say`${S(to)} is to ${behind ? 'get all that it lacks, then to ' : ''}start an election. ${S(leader)} takes no commands meanwhile.`,
  wantedBy: (leader: ServerId): RichText => say`${S(leader)} is handing over to it.`,
  sendsSnapshot: (leader: ServerId, behind: readonly ServerId[]): RichText =>
    behind.length === 1
      ? say`${servers(behind)} is too far behind, so ${S(leader)} sends a snapshot`
      : say`${behind.length} servers are far behind, so ${S(leader)} sends snapshots`,
  /** `next`: the leader's log begins there, behind a snapshot that may be newer. */
  snapshotCovers: (covered: Index, next: Index, last: Index): RichText => {
    const follows =
      next > covered + 1
        ? ' A newer one follows.'
        : last === covered
          ? ''
          : last === covered + 1
            ? ` Entry ${last} follows.`
            : ` Entries ${covered + 1} ${last === covered + 2 ? 'and' : 'to'} ${last} follow.`;
    return say`The snapshot covers ${covered === 1 ? 'entry 1' : `entries 1 to ${covered}`}.${follows}`;
  },
  keepsLeading: (leader: ServerId, rival: ServerId): RichText =>
    say`${S(rival)} wants to lead, but ${S(leader)} keeps leading`,
  tooFewWould: say`It asks before it starts a term, and too few would vote for it.`,

  leadsElsewhere: (id: ServerId, term: Term, sides: number): RichText =>
    say`The network is cut. ${S(id)} still leads term ${T(term)} on ${sides > 2 ? 'another' : 'the other'} side.`,
  /** `listens`: no rule is off that makes a leader step down for a newer term. */
  stillLeads: (id: ServerId, term: Term, listens: boolean): RichText =>
    say`${S(id)} still leads term ${T(term)}${listens ? ': it has not heard of a newer one' : ''}.`,
  asksInVain: (id: ServerId, asksFirst: boolean): RichText =>
    asksFirst
      ? say`${S(id)} asks who would vote for it, but too few can answer.`
      : say`${S(id)} is a candidate, but too few can answer it.`,
  leaderPaused: (id: ServerId, term: Term, stalled = false): RichText =>
    say`${S(id)} leads term ${T(term)}, but is ${stalled ? 'stalled' : 'paused'}`,
  readsWait: (id: ServerId, reads: Reads): RichText => say`At ${S(id)}, ${readsWait(reads)}.`,
  /** Of a leader that another has replaced. */
  holdsReads: (id: ServerId, term: Term, reads: Reads): RichText =>
    say`${S(id)} still leads term ${T(term)}. There ${readsWait(reads)}.`,
  trustsLease: (id: ServerId, term: Term): RichText =>
    say`${S(id)} still leads term ${T(term)}, and by its own clock its lease still holds.`,
  noEntries: say`The log is empty.`,
  copies: (entry: EntryReplication, size: number): RichText => say`Entry ${entry.index} is ${onDisks(entry, size)}.`,
  needsOwnEntry: (leader: ServerId, inherited: EntryReplication, size: number): RichText =>
    say`${inheritedOn(inherited, size)} ${S(leader)} needs an entry of its own term.`,
  waitsFor: (inherited: EntryReplication, size: number, next: EntryReplication): RichText =>
    say`${inheritedOn(inherited, size)} It waits for entry ${next.index} of term ${T(next.term)}.`,
  storedUnheard: (entry: EntryReplication, size: number, leader: ServerId): RichText =>
    entry.group === undefined
      ? say`Entry ${entry.index} is ${onDisks(entry, size)}, but ${S(leader)} has not heard so yet.`
      : say`Enough old and new members have entry ${entry.index}, but ${S(leader)} has not heard so yet.`,
  uncommitted: (count: number): RichText =>
    say`${count} ${plural(count, 'entry is', 'entries are')} not yet known to be committed.`,
  writing: (ids: readonly ServerId[]): RichText =>
    say`${servers(ids)} ${plural(ids.length, 'is', 'are')} still writing to disk.`,
  everyoneStored: say`Everyone has stored every entry.`,
  membersStored: say`Every member has stored every entry.`,
  behind: (behind: readonly { readonly id: ServerId; readonly missing: number }[]): RichText => {
    const [first, ...rest] = behind;
    return rest.length === 0
      ? say`${S(first!.id)} is ${first!.missing} ${plural(first!.missing, 'entry', 'entries')} behind.`
      : say`${servers(behind.map(({ id }) => id))} are behind.`;
  },
  differ: (ids: readonly ServerId[], leader: ServerId): RichText =>
    ids.length === 1
      ? say`The log of ${servers(ids)} differs from ${S(leader)}'s.`
      : say`The logs of ${servers(ids)} differ from ${S(leader)}'s.`,
  waiting: say`Waiting`,
  nobodyLeads: say`Waiting: nobody leads`,
  /** `asks`: with PreVote. */
  firstTimer: (asks: boolean): RichText =>
    asks
      ? say`Whoever times out first asks who would vote for it.`
      : say`The first timer to run out starts an election.`,

  /** JC-1: the next entry lacks the majority of one group, or of both. */
  waitsForGroup: (index: Index, group: 'old' | 'new' | 'both'): RichText =>
    group === 'both'
      ? say`Entry ${index} waits for two majorities`
      : say`Entry ${index} waits for a majority of the ${group} members`,
  bothAgree,
  /** MC-9. */
  leadsRemoved: (id: ServerId, isLearner: boolean): RichText =>
    isLearner ? say`${S(id)} leads, and is only a learner now` : say`${S(id)} leads, and is no member any more`,
  untilCommitted: (index: Index): RichText => say`It steps down when its commitIndex reaches entry ${index}.`,
  catchesUp: (ids: readonly ServerId[]): RichText =>
    ids.length === 1 ? say`${servers(ids)} catches up before it votes` : say`${named(ids)} catch up before they vote`,
  round: (leader: ServerId, round: number, upTo: Index): RichText =>
    upTo === 0
      ? say`Round ${round}: ${S(leader)} waits for a first answer.`
      : say`Round ${round}: ${S(leader)} sends all up to entry ${upTo}.`,
  changeWaits: say`The next change of the members waits`,
  waitsForConfiguration: (index: Index): RichText =>
    say`The leader's commitIndex must first reach configuration entry ${index}.`,
  waitsForOwnTermEntry: (leader: ServerId): RichText =>
    say`${S(leader)}'s commitIndex must first reach an entry from its own term.`,

  yourMove: (choices: number | undefined): RichText =>
    choices === undefined
      ? say`Your move: choose what happens next`
      : choices === 0
        ? say`Your move, but nothing can happen`
        : say`Your move: ${choices} ${plural(choices, 'thing', 'things')} can happen next`,
  standsStill: say`Time stands still.`,
  nothingCan: say`No server is running. Resume or restart one.`,
  wants: (leader: ServerId, term: Term, entry: EntryReplication, size: number): RichText =>
    say`${S(leader)} leads term ${T(term)} and wants entry ${entry.index} ${onDisks({ ...entry, agreed: entry.needed }, size)}.`,
  branch: (number: number, of: number): string => (number <= of ? `Branch ${number} of ${of}.` : `Branch ${number}.`),
  knownUpTo: (at: Micros): string => `The run is known up to ${formatClock(at)} s.`,

  servers,
  whyNone,

  /** Accessible names: sentences, not labels. */
  names: {
    role: { follower: 'follower', preCandidate: 'pre-candidate', candidate: 'candidate', leader: 'leader' },
    status: { up: '', down: 'down', paused: 'paused', stalled: 'stalled' },
    reads: readsWait,
    clockRate: (percent: number): string => `clock at ${percent} percent`,
    asks: { read: 'Read', session: 'Request for a session' },
    term: (term: Term): string => `term ${term}`,
    votes: (have: number, needed: number): string => `${have} of ${needed} votes`,
    preVotes: (have: number, needed: number): string => `${have} of ${needed} would vote for it`,
    heard: (have: number, needed: number): string => `heard from ${have} lately, needs ${needed}`,
    handsOver: (to: ServerId): string => `hands over to S${to}`,
    sends: (to: ServerId, part: number, of: number): string => `sends S${to} part ${part} of ${of} of a snapshot`,
    votedFor: (id: ServerId): string => `voted for S${id}`,
    timer: (percent: number): string => `election timer ${percent} percent`,
    logTo: (index: Index): string => (index === 0 ? 'log empty' : `log to ${index}`),
    committedTo: (index: Index): string => `commitIndex ${index}`,
    message: messageKinds,
    fromTo: (kind: string, from: string, to: string): string => `${kind} from ${from} to ${to}`,
    client: (id?: number): string => (id === undefined ? 'a client' : `client ${id}`),
    count: (kind: MessageKind, count: number): string =>
      kind === 'append' ? `${count} ${plural(count, 'entry', 'entries')}` : kind === 'stored' ? `up to ${count}` : '',
    arrives: (span: Micros): string => `arrives in ${spokenSpan(span)}`,
    held: 'held',
    willBeLost: 'will be lost',
  },
  isBroken: (property: string): string => `${property} is broken.`,
  others: (count: number): string => `${count} other ${plural(count, 'event', 'events')}.`,
};

export type StateMessages = typeof STATE_TEXT;

function spokenSpan(span: Micros): string {
  const [value, unit] = formatSpan(span).split(' ');
  const name = unit === 'ms' ? 'millisecond' : 'second';
  return `${value} ${value === '1' ? name : `${name}s`}`;
}
