/** The words for reasons: why something happened, and why something has not. Another language is another value. */
import type { Index, ServerId, Term } from '../../raft/core/types.ts';
import type { Candidacy, EntrySafety, MissingVote, ExplanationQuery, MissingCopyReason } from '../../history/index.ts';
import type { ElectionDeadlock } from '../../sim/analysis/election-deadlock.ts';
import { plural } from '../../sim/util/english.ts';
import { configurationText } from '../../sim/analysis/configuration.ts';
import type { MessageKind, Micros } from '../../sim/state/types.ts';
import { CLIENT_EXPLANATION_TEXT, arrivalText } from '../clients/explanation-text.ts';
import { formatSpan } from '../core/numbers.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import { STATE_TEXT } from '../state/state-text.ts';

const { servers, whyNone } = STATE_TEXT;
const disks = (copies: number): string => (copies === 1 ? 'disk' : 'disks');

/** Beside the names of servers of which something is missing; `leader`: who waits for it, 0 for nobody. */
function missing(because: MissingCopyReason, leader: ServerId, left: Micros): RichText {
  switch (because) {
    case 'learner':
      return say`learner: its copy does not count`;
    case 'down':
      return say`down`;
    case 'paused':
      return say`paused`;
    case 'cut':
      return say`cut off from ${S(leader)}`;
    case 'unheard':
      return say`the answer cannot get back to ${S(leader)}`;
    case 'onItsWay':
      return arrivalText('the message', left);
    case 'answerOnItsWay':
      return arrivalText('the answer', left);
    case 'writing':
      return left === Infinity ? say`the disk has not finished` : say`the disk finishes in ${formatSpan(left)}`;
    case 'lost':
      return leader === 0
        ? say`the entry was sent, and lost`
        : say`the last message was lost, so ${S(leader)} repeats it`;
    case 'mismatch':
      return say`the log does not match yet, so ${S(leader)} steps back`;
    case 'lacksConfirmed':
      return say`confirmed what the log does not hold, so ${S(leader)} does not step back`;
    case 'snapshotFirst':
      return say`the snapshot comes first`;
    case 'newerTerm':
      return say`in a newer term, so what ${S(leader)} says is refused`;
    case 'notSent':
      return leader === 0 ? say`the entry was never sent` : say`the entry has not been sent yet`;
    case 'refused':
      return say`the entry was sent, but not accepted`;
    case 'gone':
      return say`the entry was there, and is no more`;
    case 'nextRound':
      return left === Infinity
        ? say`the next heartbeat of ${S(leader)} tells it`
        : say`the next heartbeat tells it, in ${formatSpan(left)}`;
    case 'laterRound':
      return say`not asked yet: an earlier round is under way`;
    case 'untold':
      return say`stored the entry; nobody said that it is committed`;
    case 'newsLost':
      return say`stored the entry; the message that it is committed was lost`;
    case 'forgotten':
      return say`stored the entry; forgot that it is committed`;
  }
}

export const EXPLANATION_TEXT = {
  ...CLIENT_EXPLANATION_TEXT,
  question: (question: ExplanationQuery): RichText => {
    switch (question.about) {
      case 'event':
        return say`Why did this happen?`;
      case 'entry':
        return say`Why is entry ${question.index} at ${S(question.server)} as it is?`;
      case 'unsent':
        return say`Why can entry ${question.index} not be sent?`;
      case 'role':
        return say`Why is ${S(question.server)} what it is?`;
      case 'message':
        return say`Why is this message on its way?`;
      case 'operation':
        return say`What became of the client's request?`;
      case 'client':
        return say`What became of C${question.client}'s last request?`;
      case 'leader':
        return say`Why is there no leader?`;
      case 'voter':
        return say`Why does ${S(question.server)} not count?`;
      case 'members':
        return say`Why does ${S(question.server)} go by these members?`;
      case 'change':
        return say`Why have the members not changed?`;
    }
  },

  /** How far the log of a server goes that was left behind; 0 for an empty one. */
  behind: (server: ServerId, last: Index): RichText =>
    last === 0 ? say`${S(server)}'s log is empty.` : say`${S(server)}'s log ends with entry ${last}.`,

  /** What a fault had to do with a timer that ran out afterwards. */
  silence: {
    deposed: (sender: ServerId): RichText => say`${S(sender)}'s heartbeats stop.`,
    /** It may have been a candidate, which sends no heartbeats. */
    stops: (sender: ServerId): RichText => say`${S(sender)} falls silent.`,
    stopsAtCut: (sender: ServerId): RichText => say`${S(sender)}'s messages stop at the cut.`,
    noneReaches: (listener: ServerId): RichText => say`No heartbeat reaches ${S(listener)} through the cut.`,
    noAnswer: (leader: ServerId): RichText => say`No answer reaches ${S(leader)} through the cut.`,
    inVain: (listener: ServerId): RichText => say`${S(listener)} waits for it in vain.`,
    late: (sender: ServerId): RichText => say`${S(sender)}'s messages come later.`,
    /** MC-12. */
    removed: (listener: ServerId): RichText => say`${S(listener)} is sent nothing more.`,
  },

  onItsWay: (kind: MessageKind, to: ServerId, left: Micros): RichText => {
    const name = STATE_TEXT.names.message[kind];
    const what = to === 0 ? say`${name}` : say`${name}, to ${S(to)}`;
    return left === Infinity ? say`${what}: held` : say`${what}: arrives in ${formatSpan(left)}`;
  },

  notCommitted: (index: Index): RichText => say`Entry ${index} is not committed`,
  /** Headlines for an entry from the starting logs. */
  safety: {
    safe: (index: Index): RichText => say`Entry ${index} is safe`,
    unsafe: (index: Index): RichText => say`Entry ${index} is not safe`,
    undecided: (index: Index): RichText => say`Entry ${index} is from the starting logs`,
  },
  startingEntry: (safety: EntrySafety): readonly RichText[] => [
    ...(safety === 'safe' ? [say`No future leader can overwrite it.`] : []),
    ...(safety === 'unsafe' ? [say`A server without it can still be elected and overwrite it.`] : []),
    say`The starting logs do not record which entries were committed.`,
  ],
  /** `group`: JC-1, of whom so many must have it. */
  onDisks: (index: Index, copies: number, needed: number, group?: 'old' | 'new'): RichText =>
    copies < needed
      ? say`Entry ${index} is on ${copies} of the ${needed} disks it needs${group ? ` of the ${group} members` : ''}.`
      : group === undefined
        ? say`Entry ${index} is on ${copies} ${disks(copies)}, which is a majority.`
        : say`Entry ${index} is on enough disks of the old and of the new members.`,
  everywhere: say`But every server has it, so it cannot be lost.`,
  /** `other`: where another entry is committed; `stays`: this one may stay all the same. */
  ousted: (other: Index, stays: boolean): RichText =>
    stays
      ? say`A server has already treated a different entry ${other} as committed.`
      : say`Another entry ${other} is committed, so this one will be removed.`,
  blocked: {
    noLeader: (): readonly RichText[] => [say`There is no leader to advance commitIndex.`],
    leaderLacksIt: (_: Term, leader: ServerId, leaderTerm: Term): readonly RichText[] => [
      say`${S(leader)} leads term ${T(leaderTerm)} without it, and may replace it.`,
    ],
    /** `own`: the leader's entry of its own term that brings it along; 0 while there is none. */
    olderTerm: (term: Term, leader: ServerId, leaderTerm: Term, own: Index): readonly RichText[] => [
      say`It is of term ${T(term)}, and ${S(leader)} leads term ${T(leaderTerm)}.`,
      say`${S(leader)} may advance commitIndex only to an entry from its own term.`,
      own === 0 ? say`It has none yet: a client's write brings one.` : say`That is entry ${own}.`,
    ],
    ruleOff: (term: Term, leader: ServerId, leaderTerm: Term): readonly RichText[] => [
      say`It is of term ${T(term)}, and ${S(leader)} leads term ${T(leaderTerm)}.`,
      say`Counting replicas must not advance commitIndex to it, but that rule is off.`,
    ],
    unreached: (_: Term, leader: ServerId): readonly RichText[] => [say`${S(leader)} cannot reach a majority.`],
    unheard: (_: Term, leader: ServerId): readonly RichText[] => [say`A majority cannot answer ${S(leader)}.`],
    overtaken: (_: Term, leader: ServerId): readonly RichText[] => [
      say`Too many servers are in a newer term and refuse what ${S(leader)} sends.`,
    ],
    paused: (_: Term, leader: ServerId): readonly RichText[] => [say`${S(leader)} leads, but is paused.`],
  },
  missing,

  notKnown: (server: ServerId, index: Index): RichText =>
    say`${S(server)} does not know that entry ${index} is committed`,
  isCommitted: (index: Index): RichText => say`Entry ${index} is committed: every later leader must hold it.`,
  nobodyTells: say`Nobody leads, so nobody tells it.`,
  lacksIt: (leader: ServerId, leaderTerm: Term): RichText =>
    say`${S(leader)} leads term ${T(leaderTerm)} without it, so nobody tells it.`,
  mustHear: (leader: ServerId): RichText => say`${S(leader)} has not heard yet that a majority holds it.`,
  tells: (leader: ServerId, server: ServerId): RichText => say`${S(leader)} knows, and will tell ${S(server)}.`,
  cannotTell: (leader: ServerId, server: ServerId): RichText => say`${S(leader)} knows, but cannot tell ${S(server)}.`,

  cannotSend: (server: ServerId, index: Index): RichText => say`${S(server)} can no longer send entry ${index}`,
  inSnapshot: (server: ServerId, index: Index): RichText => say`Entry ${index} lies in ${S(server)}'s snapshot`,
  beginsAfter: (server: ServerId, last: Index): RichText =>
    say`A snapshot stands for all up to ${last}, so ${S(server)}'s log begins with entry ${last + 1}.`,
  sentInstead: (index: Index): RichText => say`Whoever lacks entry ${index} is sent the snapshot instead.`,

  takesNoCommands: (leader: ServerId): RichText => say`${S(leader)} takes no commands`,
  handsOver: (leader: ServerId, to: ServerId): RichText =>
    say`${S(leader)} hands over to ${S(to)}, and takes no commands meanwhile.`,
  mustBeLevel: (leader: ServerId, to: ServerId): RichText => say`${S(to)} must first have all that ${S(leader)} has.`,
  mayLead: (leader: ServerId, to: ServerId): RichText => say`${S(leader)} has sent ${S(to)} the call to lead.`,
  leadsOnIn: (leader: ServerId, to: ServerId, left: Micros): RichText =>
    say`If ${S(to)} does not take over within ${formatSpan(left)}, ${S(leader)} goes on as before.`,

  notChanged: say`The members have not changed yet`,
  notOver: say`The change of the members is not over`,
  noVoter: {
    learner: (server: ServerId): RichText => say`${S(server)} is a learner`,
    newcomer: (server: ServerId): RichText => say`${S(server)} is no member yet`,
    removed: (server: ServerId): RichText => say`${S(server)} is no member any more`,
  },
  countsNot: {
    learner: say`It gets every entry, but its votes and copies do not count.`,
    newcomer: say`Its votes and copies do not count.`,
    removed: say`Its votes and copies do not count.`,
  },
  /** MC-12. */
  disturbs: {
    deposes: (server: ServerId): readonly RichText[] => [
      say`${S(server)} may not know that. No leader speaks to it, so it starts new terms.`,
      say`Each of them ends the leadership of whoever hears of it.`,
      say`Loyal voters with CheckQuorum keep it from that.`,
    ],
    ignored: (server: ServerId): readonly RichText[] => [
      say`${S(server)} may not know that, and want to lead. Whoever hears a leader does not vote for it.`,
    ],
  },
  otherMembers: (server: ServerId, leader: ServerId): RichText =>
    say`${S(server)} goes by other members than ${S(leader)}`,
  goesBy: (server: ServerId, members: string, since: Index): RichText =>
    members === 'nobody'
      ? say`${S(server)} knows of no members.`
      : since === 0
        ? say`${S(server)} goes by ${members}, as it began.`
        : say`${S(server)} goes by ${members}, because of entry ${since}.`,
  whyOthers: {
    behind: (server: ServerId): RichText => say`${S(server)} does not have that entry yet.`,
    diverged: (server: ServerId, leader: ServerId): RichText =>
      say`${S(leader)}'s log does not hold the entry that ${S(server)} goes by.`,
    removed: (server: ServerId, leader: ServerId): RichText =>
      say`${S(leader)} sends ${S(server)} nothing, since it is no member.`,
    notApplied: (server: ServerId): RichText =>
      say`${S(server)} has the entry, but it counts only once ${S(server)} has applied it.`,
  },

  nobodyLeads: say`Nobody leads`,
  leadsInVain: STATE_TEXT.leadsInVain,
  /** EL-7: a round of votes takes up to `round`, and election timers end after `shortest` to `longest`. */
  slowVotes: (round: Micros, shortest: Micros, longest: Micros): RichText =>
    round > longest
      ? say`Collecting votes takes up to ${formatSpan(round)}, but timers end after ${formatSpan(longest)} at most.`
      : say`Collecting votes takes up to ${formatSpan(round)}, but timers may end after ${formatSpan(shortest)}.`,
  /** `led`: somebody leads an older term. */
  nobodyWins: (led: boolean, why: RichText): RichText => say`Nobody can win${led ? ' a newer term' : ''}: ${why}.`,
  deadlock: say`No server can be elected`,
  whyDeadlock: ({ candidate, configuration, blockers }: ElectionDeadlock): readonly RichText[] => {
    const [me, others, many] = [S(candidate), servers(blockers), blockers.length > 1];
    return [
      say`${me} uses the last configuration it applied (${configurationText(configuration)}), and has no majority in it without ${others}.`,
      many
        ? say`${others} have more up-to-date logs, so they never vote for ${me}. They never start an election either, because they are not voters in the configurations they applied.`
        : say`${others} has a more up-to-date log, so it never votes for ${me}. It never starts an election either, because it is not a voter in the configuration it applied.`,
      say`No server can ever be elected. This deadlock is possible only when a configuration takes effect once it is applied. In the Raft paper, it takes effect as soon as it is appended.`,
    ];
  },
  noneUp: say`no server is up`,
  /** `up`: how many run; `most`: with how many of them one can talk at most, itself included. */
  fewUp: (up: number, needed: number, group?: 'old' | 'new'): RichText =>
    group === undefined
      ? say`only ${up} ${up === 1 ? 'server is' : 'servers are'} up, and ${needed} must vote`
      : say`only ${up} of the ${group} members ${up === 1 ? 'is' : 'are'} up, and ${needed} must vote`,
  fewTogether: (most: number, needed: number, group?: 'old' | 'new'): RichText =>
    group !== undefined
      ? say`too few of the old or of the new members can talk`
      : most === 1
        ? say`no server can talk with another, and ${needed} must vote`
        : say`at most ${most} servers can talk, and ${needed} must vote`,
  /** Who hears a leader that can commit nothing new. */
  loyal: (ids: readonly ServerId[], leader: ServerId): RichText =>
    ids.length === 1
      ? say`${servers(ids)} hears ${S(leader)}, so it wants no other leader.`
      : say`${servers(ids)} hear ${S(leader)}, so they want no other leader.`,
  unheardLeader: {
    on: (leader: ServerId): RichText => say`${S(leader)} steps down when it checks who has answered.`,
    off: (leader: ServerId): RichText => say`${S(leader)} does not step down, because CheckQuorum is off.`,
    newerTerm: (leader: ServerId): RichText => say`${S(leader)} steps down when it hears of the newer term.`,
    ruleOff: (leader: ServerId): RichText =>
      say`${S(leader)} checks who has answered, but the rule to step down is off.`,
  },
  /** Candidates of one term with as many votes each. */
  candidates: (same: readonly Candidacy[]): RichText => {
    const { server, term, votes, needed, group, isNonVoter, isPreVote } = same[0]!;
    if (group !== undefined)
      return say`${servers(same.map((one) => one.server))} ${same.length === 1 ? 'has' : 'each have'} ${votes} of ${needed} votes from the ${group} members.`;
    if (isPreVote)
      return same.length === 1
        ? say`${S(server)} can count on ${votes} of the ${needed} votes it needs to start term ${T(term)}.`
        : say`${servers(same.map((one) => one.server))} can each count on ${votes} of ${needed} votes for term ${T(term)}.`;
    if (isNonVoter)
      return say`${servers(same.map((one) => one.server))} ${same.length === 1 ? 'has' : 'each have'} ${votes} of ${needed} ${plural(needed, 'vote', 'votes')} in term ${T(term)}. Who is no voter does not count itself.`;
    return same.length === 1
      ? say`${S(server)} has ${votes} of the ${needed} votes it needs in term ${T(term)}.${whyNone(votes)}`
      : say`${servers(same.map((one) => one.server))} each have ${votes} of ${needed} votes in term ${T(term)}.${whyNone(votes)}`;
  },
  nextTimer: (id: ServerId, left: Micros): RichText => say`${S(id)}'s timer is the next, in ${formatSpan(left)}.`,
  chooseTimer: say`No timer ends by itself: choose one.`,
  /** Beside the name of a server whose vote a candidate does not have; `many`: of several that are alike. */
  noVote: (
    { server, because, votedFor, leader }: MissingVote,
    { server: candidate, isPreVote }: Pick<Candidacy, 'server' | 'isPreVote'>,
    left: Micros,
    many: boolean,
  ): RichText => {
    switch (because) {
      case 'sticky':
        if (leader === server) return say`leads, and wants no other leader`;
        if (leader === 0)
          return say`no vote ${left === Infinity ? 'yet' : `for ${formatSpan(left)}`}: a lease may still hold`;
        return left === Infinity
          ? say`${many ? 'take' : 'takes'} ${S(leader)} for the leader, and ${many ? 'want' : 'wants'} no other`
          : say`heard ${S(leader)}, and may vote again in ${formatSpan(left)}`;
      case 'unanswered':
        return say`no answer to ${S(candidate)}`;
      case 'saidNo':
        return say`said no when ${S(candidate)} asked`;
      case 'votedFor':
        return votedFor === server ? say`${many ? 'each ' : ''}voted for itself` : say`voted for ${S(votedFor)}`;
      case 'log':
        return say`a log more up-to-date than ${S(candidate)}'s`;
      case 'logRuleOff':
        return say`no vote, though ${S(candidate)}'s log is up-to-date: that rule is off`;
      case 'votedUnheard':
        return say`voted for ${S(candidate)}, but the answer cannot get back`;
      case 'voteLost':
        return say`voted for ${S(candidate)}, but the answer was lost`;
      case 'lost':
        return say`the request of ${S(candidate)} was lost`;
      case 'onItsWay':
        return arrivalText(say`the request of ${S(candidate)}`, left);
      case 'answerOnItsWay':
        return arrivalText(isPreVote ? say`the yes to ${S(candidate)}` : say`the vote for ${S(candidate)}`, left);
      case 'notAsked':
        return left === Infinity
          ? say`${S(candidate)} asks when its disk has finished`
          : say`${S(candidate)} asks when its disk has finished, in ${formatSpan(left)}`;
      default:
        return missing(because, candidate, left);
    }
  },
};

export type ExplanationMessages = typeof EXPLANATION_TEXT;
