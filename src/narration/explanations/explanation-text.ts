/**
 * The text of "Why?": why something happened, and why something has not happened. In a `say` template, `S` formats a
 * server and `T` formats a term.
 */
import type { Configuration, Index, ServerId, Term } from '../../raft/core/types.ts';
import type {
  Candidacy,
  EntrySafety,
  MissingVote,
  ExplanationQuery,
  MissingReplicaReason,
} from '../../history/index.ts';
import type { ElectionDeadlock } from '../../sim/analysis/election-deadlock.ts';
import { plural, pluralize } from '../../sim/util/english.ts';
import type { MessageKind, Micros } from '../../sim/state/types.ts';
import { CLIENT_EXPLANATION_TEXT, arrivalText } from '../clients/explanation-text.ts';
import { formatDue, formatDuration } from '../core/numbers.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import { configurationName } from '../core/phrases.ts';
import { STATE_TEXT } from '../state/state-text.ts';

const { servers, votesNeeded, noVotesNote } = STATE_TEXT;

const earlierTermText = (term: Term, leader: ServerId, leaderTerm: Term): RichText =>
  say`The entry is from term ${T(term)}, but ${S(leader)} is the leader of term ${T(leaderTerm)}.`;

/** The label next to one or more servers that `leader` is waiting for. `leader` is 0 if there is none. */
function missingReplyLabel(reason: MissingReplicaReason, leader: ServerId, timeLeft: Micros): RichText {
  switch (reason) {
    case 'learner':
      return say`learner, so not counted toward a majority`;
    case 'down':
      return say`down`;
    case 'paused':
      return say`paused`;
    case 'cut':
      return say`unreachable from ${S(leader)}`;
    case 'returnLinkCut':
      return say`replies can’t reach ${S(leader)}`;
    case 'requestInFlight':
      return arrivalText('the message', timeLeft);
    case 'responseInFlight':
      return arrivalText('the reply', timeLeft);
    case 'writing':
      return timeLeft === Infinity
        ? say`the disk write hasn’t finished`
        : say`the disk write finishes ${formatDue(timeLeft)}`;
    case 'lost':
      return leader === 0
        ? say`the message with the entry was lost`
        : say`the last message was lost, so ${S(leader)} will retry`;
    case 'mismatch':
      return say`the consistency check failed, so ${S(leader)} is moving nextIndex back`;
    case 'lostAcknowledgedEntries':
      return say`previously acknowledged entries are missing from the log, and ${S(leader)} won’t resend them`;
    case 'needsSnapshotFirst':
      return say`must install the snapshot first`;
    case 'newerTerm':
      return say`in a higher term, so ${S(leader)}’s requests are rejected`;
    case 'notSent':
      return leader === 0 ? say`the entry was never sent` : say`the entry has not been sent yet`;
    case 'refused':
      return say`the entry was sent but not accepted`;
    case 'noLongerStored':
      return say`had the entry, but it is no longer in the log`;
    case 'awaitsNextHeartbeat':
      return timeLeft === Infinity
        ? say`waiting for ${S(leader)}’s next heartbeat`
        : say`waiting for the next heartbeat, due ${formatDue(timeLeft)}`;
    case 'heartbeatRoundNotStarted':
      return say`not contacted yet, because an earlier heartbeat round is still in progress`;
    case 'commitIndexNotSent':
      return say`stored the entry but never received a leaderCommit that covers it`;
    case 'commitIndexMessageLost':
      return say`stored the entry, but the message with the new leaderCommit was lost`;
    case 'commitIndexLostInCrash':
      return say`stored the entry but lost commitIndex in a crash`;
  }
}

export const EXPLANATION_TEXT = {
  ...CLIENT_EXPLANATION_TEXT,
  question: (question: ExplanationQuery): RichText => {
    switch (question.about) {
      case 'event':
        return say`Why did this happen?`;
      case 'entry':
        return say`What happened to entry ${question.index} in ${S(question.server)}’s log?`;
      case 'unsent':
        return say`Why can’t entry ${question.index} be sent?`;
      case 'role':
        return say`Why is ${S(question.server)} in its current state?`;
      case 'message':
        return say`Why was this message sent?`;
      case 'operation':
        return say`What happened to the client’s request?`;
      case 'client':
        return say`What happened to C${question.client}’s last request?`;
      case 'leader':
        return say`Why is there no leader?`;
      case 'voter':
        return say`Why doesn’t ${S(question.server)} count toward a majority?`;
      case 'members':
        return say`Why does ${S(question.server)} use this configuration?`;
      case 'change':
        return say`Why hasn’t the membership change finished?`;
    }
  },

  /** Says where the log of a lagging server ends. `lastIndex` is 0 for an empty log. */
  laggingLogEnd: (server: ServerId, lastIndex: Index): RichText =>
    lastIndex === 0 ? say`${S(server)}’s log is empty.` : say`${S(server)}’s log ends at index ${lastIndex}.`,

  /** Sentences that say how a fault led to a later timeout. */
  timeoutCause: {
    leaderDeposed: (sender: ServerId): RichText => say`${S(sender)} stops sending heartbeats.`,
    /** The sender may have been a candidate, so this doesn't mention heartbeats. */
    senderStopped: (sender: ServerId): RichText => say`${S(sender)} stops sending messages.`,
    linkCut: (sender: ServerId): RichText => say`${S(sender)}’s messages can’t cross the cut link.`,
    noHeartbeats: (listener: ServerId): RichText => say`Heartbeats can no longer reach ${S(listener)}.`,
    noReplies: (leader: ServerId): RichText => say`Replies from across the partition can no longer reach ${S(leader)}.`,
    notReceived: (listener: ServerId): RichText =>
      say`${S(listener)} doesn’t receive that message before it times out.`,
    messagesDelayed: (sender: ServerId): RichText => say`${S(sender)}’s messages now arrive later.`,
    /** A removed server receives no more heartbeats (MC-12). */
    serverRemoved: (listener: ServerId): RichText => say`The leader stops sending heartbeats to ${S(listener)}.`,
  },

  inFlight: (kind: MessageKind, recipient: ServerId, timeLeft: Micros): RichText => {
    const message = say`The “${STATE_TEXT.nameParts.message[kind]}” message${recipient === 0 ? '' : say` to ${S(recipient)}`}`;
    return timeLeft === Infinity ? say`${message} is being held` : say`${message} arrives ${formatDue(timeLeft)}`;
  },

  notCommitted: (index: Index): RichText => say`Entry ${index} is not committed`,
  /** Headlines for an entry from the starting logs. */
  entrySafetyTitle: {
    safe: (index: Index): RichText => say`Entry ${index} is safe`,
    unsafe: (index: Index): RichText => say`Entry ${index} is not safe`,
    undecided: (index: Index): RichText => say`Entry ${index} is from the starting logs`,
  },
  startingEntryNotes: (safety: EntrySafety): readonly RichText[] => [
    ...(safety === 'safe' ? [say`No future leader can overwrite this entry.`] : []),
    ...(safety === 'unsafe' ? [say`A server without this entry can still be elected and overwrite it.`] : []),
    say`The starting logs do not record which entries were committed.`,
  ],
  /** `group`: the configuration whose majority is counted, during joint consensus (JC-1). */
  replicaCount: (index: Index, term: Term, copies: number, needed: number, group?: 'old' | 'new'): RichText =>
    copies < needed
      ? say`Entry ${index} from term ${T(term)} must be stored on ${pluralize(needed, 'server', 'servers')}${group ? ` in C_${group}` : ''}, but ${copies === 0 ? 'none has' : `only ${copies} ${plural(copies, 'has', 'have')}`} stored it.`
      : group === undefined
        ? say`Entry ${index} from term ${T(term)} is stored on ${pluralize(copies, 'server', 'servers')}, which is a majority.`
        : say`Entry ${index} from term ${T(term)} is stored on majorities of both C_old and C_new.`,
  storedOnEveryServer: say`However, every server has the entry, so it can’t be lost.`,
  /** `maySurvive` is true if this entry may stay in the log despite the conflicting committed entry. */
  superseded: (conflictingIndex: Index, maySurvive: boolean): RichText =>
    maySurvive
      ? say`A server has already treated a different entry at index ${conflictingIndex} as committed.`
      : say`A different entry is committed at index ${conflictingIndex}, so this entry will be deleted.`,
  // Keyed by what keeps the entry from being committed.
  commitBlocker: {
    noLeader: (): readonly RichText[] => [say`There is no leader to advance commitIndex.`],
    leaderLacksEntry: (_: Term, leader: ServerId, leaderTerm: Term): readonly RichText[] => [
      say`${S(leader)}, the leader of term ${T(leaderTerm)}, doesn’t have this entry and may overwrite it.`,
    ],
    /** `ownTermIndex` is the entry that will commit this entry indirectly, or 0 if the leader has none yet. */
    olderTerm: (term: Term, leader: ServerId, leaderTerm: Term, ownTermIndex: Index): readonly RichText[] => [
      earlierTermText(term, leader, leaderTerm),
      say`A leader advances commitIndex only to an entry from its own term (§5.4.2).`,
      ownTermIndex === 0
        ? say`${S(leader)} won’t have an entry from term ${T(leaderTerm)} until a client sends a write.`
        : say`${S(leader)} must therefore wait until a majority has acknowledged entry ${ownTermIndex}.`,
    ],
    ruleDisabled: (term: Term, leader: ServerId, leaderTerm: Term): readonly RichText[] => [
      earlierTermText(term, leader, leaderTerm),
      say`A leader must not commit an entry from an earlier term by counting replicas, but that rule is turned off.`,
    ],
    cannotReachMajority: (_: Term, leader: ServerId): readonly RichText[] => [
      say`${S(leader)} can’t reach a majority.`,
    ],
    cannotHearMajority: (_: Term, leader: ServerId): readonly RichText[] => [
      say`${S(leader)} can’t receive replies from a majority.`,
    ],
    majorityInLaterTerm: (_: Term, leader: ServerId): readonly RichText[] => [STATE_TEXT.higherTerms(leader)],
    paused: (_: Term, leader: ServerId): readonly RichText[] => [say`The leader, ${S(leader)}, is paused.`],
  },
  missingReplyLabel,

  commitUnknownTitle: STATE_TEXT.unknownCommit,
  noLeaderToAnnounce: say`Followers rely on the leader to tell them that an entry is committed, and there is no leader right now.`,
  leaderMissingEntry: (leader: ServerId, leaderTerm: Term): RichText =>
    say`${S(leader)}, the leader of term ${T(leaderTerm)}, doesn’t have the entry, so it can’t announce that the entry is committed.`,
  awaitingAcknowledgments: (leader: ServerId): RichText =>
    say`${S(leader)} hasn’t yet received acknowledgments of the entry from a majority.`,
  willInform: (leader: ServerId, server: ServerId): RichText =>
    say`${S(leader)} knows that the entry is committed and will inform ${S(server)} through leaderCommit.`,
  cannotInform: (leader: ServerId, server: ServerId): RichText =>
    say`${S(leader)} knows that the entry is committed but can’t inform ${S(server)}.`,

  cannotSend: (server: ServerId, index: Index): RichText => say`${S(server)} can no longer send entry ${index}`,
  inSnapshot: (server: ServerId, index: Index): RichText =>
    say`Entry ${index} has been compacted into ${S(server)}’s snapshot`,
  logStartsAfterSnapshot: (server: ServerId, lastIndex: Index): RichText =>
    say`A snapshot has replaced the entries up to index ${lastIndex}, so ${S(server)}’s log starts at index ${lastIndex + 1}.`,
  snapshotSentInstead: (index: Index): RichText =>
    say`A follower that needs entry ${index} receives the snapshot instead.`,

  notAcceptingCommands: (leader: ServerId): RichText => say`${S(leader)} is not accepting commands`,
  transferring: (leader: ServerId, target: ServerId): RichText =>
    say`${S(leader)} is transferring leadership to ${S(target)} and accepts no new commands during the transfer.`,
  mustCatchUp: (leader: ServerId, target: ServerId): RichText =>
    say`${S(target)} must first catch up with ${S(leader)}’s log.`,
  sentTimeoutNow: (leader: ServerId, target: ServerId): RichText =>
    say`${S(leader)} has sent TimeoutNow to ${S(target)}.`,
  transferDeadline: (leader: ServerId, target: ServerId, timeLeft: Micros): RichText =>
    say`If ${S(target)} does not take over within ${formatDuration(timeLeft)}, ${S(leader)} aborts the transfer and accepts commands again.`,

  changeNotStarted: say`The configuration hasn’t changed yet`,
  changeInProgress: say`The membership change is still in progress`,
  nonVoterTitle: {
    learner: (server: ServerId): RichText => say`${S(server)} is a learner`,
    newServer: (server: ServerId): RichText => say`${S(server)} is not a member yet`,
    removed: (server: ServerId): RichText => say`${S(server)} is no longer a member`,
  },
  whyNotCounted: {
    learner: say`A learner receives every entry, but it doesn’t count toward a majority in elections or commitment.`,
    newServer: say`A new server doesn’t count toward a majority until it is a voter in the configuration.`,
    removed: say`A removed server doesn’t count toward a majority in elections or commitment.`,
  },
  /** The effect of a removed server that keeps starting elections (MC-12). */
  disruption: {
    deposes: (server: ServerId): readonly RichText[] => [
      say`${S(server)} may not know that it was removed, and it keeps starting elections because it receives no heartbeats.`,
      say`Each of ${S(server)}’s elections raises the term, which forces the leader to step down when it sees that term.`,
      say`Leader stickiness (dissertation §4.2.3) with CheckQuorum prevents a removed server from disrupting the cluster.`,
    ],
    ignored: (server: ServerId): readonly RichText[] => [
      say`${S(server)} may not know that it was removed and may try to get elected, but servers that hear from a leader won’t vote for it.`,
    ],
  },
  differentConfiguration: (server: ServerId, leader: ServerId): RichText =>
    say`${S(server)} uses a different configuration from ${S(leader)}`,
  usesConfiguration: (server: ServerId, configuration: Configuration, entryIndex: Index): RichText =>
    configuration.voters.length === 0
      ? say`${S(server)} doesn’t have a configuration yet.`
      : say`${S(server)} uses ${configurationName(configuration)}, which ${entryIndex === 0 ? 'it started with' : `comes from entry ${entryIndex}`}.`,
  whyDifferent: {
    behind: (server: ServerId): RichText => say`${S(server)} doesn’t have the leader’s configuration entry yet.`,
    diverged: (server: ServerId, leader: ServerId): RichText =>
      say`The configuration entry that ${S(server)} uses is not in ${S(leader)}’s log.`,
    removed: (server: ServerId, leader: ServerId): RichText =>
      say`${S(leader)} doesn’t send entries to ${S(server)}, because ${S(server)} is not a member.`,
    notApplied: (server: ServerId): RichText =>
      say`${S(server)} has the new configuration entry, but the entry takes effect only when ${S(server)} applies it.`,
  },

  noLeaderTitle: STATE_TEXT.noLeader,
  cannotCommit: STATE_TEXT.cannotCommit,
  /** Compares the longest time that collecting votes takes with the range of the election timeout (EL-7). */
  slowVotes: (voteTime: Micros, minTimeout: Micros, maxTimeout: Micros): RichText =>
    voteTime > maxTimeout
      ? say`Collecting votes takes up to ${formatDuration(voteTime)}, but the election timeout is at most ${formatDuration(maxTimeout)}.`
      : say`Collecting votes takes up to ${formatDuration(voteTime)}, but the election timeout can be as short as ${formatDuration(minTimeout)}.`,
  /** `hasLeader` is true if an earlier term still has a leader. */
  noServerCanWin: (hasLeader: boolean, cause: RichText): RichText =>
    say`No server can win ${hasLeader ? 'a new' : 'an'} election, because ${cause}.`,
  deadlockTitle: say`No server can be elected`,
  whyDeadlock: ({ candidate, configuration, blockers }: ElectionDeadlock): readonly RichText[] => {
    const [me, others, isPlural] = [S(candidate), servers(blockers), blockers.length > 1];
    return [
      say`${me} uses ${configurationName(configuration)}, the last one that it applied. In that configuration, ${me} can’t get a majority without ${others}.`,
      isPlural
        ? say`${others} have more up-to-date logs than ${me}, so they never vote for ${me}. ${others} never start an election either, because they are not voters in the configurations that they applied.`
        : say`${others} has a more up-to-date log than ${me}, so it never votes for ${me}. ${others} never starts an election either, because it is not a voter in the configuration that it applied.`,
      say`No server can ever be elected. This deadlock is possible only when configurations take effect at apply time. In the Raft paper, a configuration takes effect as soon as it is appended.`,
    ];
  },
  noVoterUp: say`none of the required voters is up`,
  tooFewUp: (upCount: number, needed: number, group?: 'old' | 'new'): RichText =>
    group === undefined
      ? say`only ${upCount} ${upCount === 1 ? 'voter is' : 'voters are'} up and ${needed} votes are needed`
      : say`only ${upCount} of the voters in C_${group} ${upCount === 1 ? 'is' : 'are'} up and ${needed} votes are needed`,
  /** `maxReachable` is the largest number of running voters that one server reaches, including itself. */
  tooFewConnected: (maxReachable: number, needed: number, group?: 'old' | 'new'): RichText =>
    group !== undefined
      ? say`no server can reach majorities of both C_old and C_new`
      : maxReachable === 1
        ? say`${needed} votes are needed and no two voters can reach each other`
        : say`${needed} votes are needed and at most ${maxReachable} voters can reach each other`,
  /** Describes the servers that still hear from a leader that can't commit new entries. */
  stickyFollowers: (ids: readonly ServerId[], leader: ServerId): RichText =>
    ids.length === 1
      ? say`${servers(ids)} has recently heard from ${S(leader)}, so it won’t vote for another server.`
      : say`${servers(ids)} have recently heard from ${S(leader)}, so they won’t vote for another server.`,
  leaderWithoutQuorum: {
    on: (leader: ServerId): RichText =>
      say`${S(leader)} will step down when its quorum check finds that it hasn’t heard from a majority.`,
    off: (leader: ServerId): RichText => say`${S(leader)} does not step down, because CheckQuorum is off.`,
    newerTerm: (leader: ServerId): RichText => say`${S(leader)} will step down when it sees the higher term.`,
    ruleDisabled: (leader: ServerId): RichText =>
      say`${S(leader)} should step down for lack of a quorum, but its quorum check is turned off.`,
  },
  /** Describes candidates that are in the same term and have the same number of votes. */
  candidateVoteCounts: (peers: readonly Candidacy[]): RichText => {
    const { term, votes, needed, group, isNonVoter, isPreVote } = peers[0]!;
    const isPlural = peers.length > 1;
    const count = votesNeeded(
      { agreedCount: votes, needed, ...(group && { group }) },
      isPreVote ? 'pre-vote' : 'vote',
      isPlural,
    );
    const tally = say`${servers(peers.map(({ server }) => server))} ${!isPlural ? 'has' : votes === 0 ? 'have' : 'each have'} ${count}`;
    if (isPreVote) return say`${tally} to start an election for term ${T(term)}.`;
    const note = isNonVoter
      ? ' A candidate that is not a voter doesn’t count its own vote.'
      : group === undefined
        ? noVotesNote(votes)
        : '';
    return say`${tally} to win term ${T(term)}.${note}`;
  },
  nextTimerToExpire: (id: ServerId, timeLeft: Micros): RichText =>
    timeLeft === 0
      ? say`${S(id)}’s election timer is about to expire.`
      : say`${S(id)}’s election timer will expire next, in ${formatDuration(timeLeft)}.`,
  manualClockTimerNote: say`With the manual clock, a timer expires only when you fire it.`,
  /** The label next to a server whose vote a candidate is missing. `isPlural`: several servers share the label. */
  missingVoteLabel: (
    { server, because: reason, votedFor, leader }: MissingVote,
    { server: candidate, isPreVote }: Pick<Candidacy, 'server' | 'isPreVote'>,
    timeLeft: Micros,
    isPlural: boolean,
  ): RichText => {
    switch (reason) {
      case 'leaderStickiness':
        if (leader === server) return say`is the leader, so it won’t vote for another server`;
        if (leader === 0)
          return say`won’t vote ${timeLeft === Infinity ? 'yet' : `for the next ${formatDuration(timeLeft)}`}, because a leader’s lease may still be valid`;
        return timeLeft === Infinity
          ? say`still ${isPlural ? 'follow' : 'follows'} ${S(leader)} and won’t vote for another server`
          : say`recently heard from ${S(leader)} and won’t vote for the next ${formatDuration(timeLeft)}`;
      case 'unanswered':
        return say`didn’t reply to ${S(candidate)}`;
      case 'preVoteWasDenied':
        return say`rejected ${S(candidate)}’s request`;
      case 'votedFor':
        return votedFor === server ? say`${isPlural ? 'each ' : ''}voted for itself` : say`voted for ${S(votedFor)}`;
      case 'logNotUpToDate':
        return say`${isPlural ? 'have more up-to-date logs' : 'has a more up-to-date log'} than ${S(candidate)}`;
      case 'electionRestrictionDisabled':
        return say`won’t vote for ${S(candidate)} despite its up-to-date log, because the log comparison rule is broken`;
      case 'voteBlockedByCut':
        return say`voted for ${S(candidate)}, but the reply can’t get through`;
      case 'voteLost':
        return say`voted for ${S(candidate)}, but the reply was lost`;
      case 'lost':
        return say`${S(candidate)}’s request was lost`;
      case 'requestInFlight':
        return arrivalText(say`${S(candidate)}’s request`, timeLeft);
      case 'responseInFlight':
        return arrivalText(say`the ${isPreVote ? 'pre-vote' : 'vote'} for ${S(candidate)}`, timeLeft);
      case 'requestNotSentYet':
        return timeLeft === Infinity
          ? say`${S(candidate)} will send RequestVote when its disk write finishes`
          : say`${S(candidate)} will send RequestVote when its disk write finishes, in ${formatDuration(timeLeft)}`;
      default:
        return missingReplyLabel(reason, candidate, timeLeft);
    }
  },
};

export type ExplanationMessages = typeof EXPLANATION_TEXT;
