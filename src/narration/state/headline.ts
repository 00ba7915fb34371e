/**
 * The headline: one sentence that is true of the very state it is made from, the most telling one first. What cannot be
 * known from the state (an answer that may be on its way) is never claimed.
 */
import { allVotersIn, membersIn } from '../../raft/core/configuration.ts';
import type { ServerId, Term } from '../../raft/core/types.ts';
import { hasQuorum } from '../../raft/core/quorum.ts';
import { type QuorumStatus } from '../../sim/analysis/quorum-status.ts';
import type { MessageKind } from '../../sim/state/types.ts';
import { checkOf, isEarlyCheck, mainViolation, violationSentence } from '../../sim/index.ts';
import { conflictHeadline, conflictDetail } from '../linearizability/conflict-headline.ts';
import { membershipActivityOf } from './membership-headline.ts';
import { rivalsBlockedBy, leaderActivityOf } from './leader-activity.ts';
import { plainText, type RichText, say } from '../core/parts.ts';
import { STATE_TEXT, type StateMessages } from './state-text.ts';
import { isBehind, leaderOf, progressOfLeader, serverReachability, whyLeaderIsIsolated } from './cluster-status.ts';
import {
  quorumStatusForServer,
  quorumStatusForCluster,
  type ClusterView,
  isCut,
  isRuleOff,
  configurationKnownTo,
  type ServerView,
  serversOf,
  sideOf,
  votersFor,
} from './cluster-view.ts';

export interface Headline {
  readonly term: Term;
  readonly text: string;
  readonly support: string;
  readonly broken: boolean;
}

export function headlineOf(view: ClusterView, words: StateMessages = STATE_TEXT): Headline {
  const scene = sceneOf(view);
  const said =
    broken(view, scene, words) ??
    misled(view, scene) ??
    noMajority(view, scene, words) ??
    election(view, scene, words) ??
    leading(view, scene, words) ??
    asking(view, scene, words) ??
    waiting(view, scene, words);
  // Behind the end of what is known a run is told as it went; there it is the reader's move.
  const asks = view.manual === true && (view.behind ?? 0) === 0 && !said.broken;
  const now = asks ? yourMove(view, scene, said, words) : said;
  return { ...now, support: withPlace(view, now.support, words) };
}

/** Under the manual clock the reader is asked; how things stand is said below. */
function yourMove(view: ClusterView, scene: Scene, { term, text }: Headline, words: StateMessages): Headline {
  const { choices } = view;
  const leader = leaderOf(view);
  // Of a leader with something to commit, what it wants tells more than that it leads.
  const isTold = leader !== undefined && leader.currentTerm === term && whyLeaderIsIsolated(view, leader) === '';
  const stands = isTold && leader.lastIndex > leader.commitIndex ? wants(view, scene, leader, words) : say`${text}.`;
  return headline(
    term,
    words.yourMove(choices),
    say`${words.standsStill} ${choices === 0 ? words.nothingCan : stands}`,
  );
}

function wants(view: ClusterView, scene: Scene, leader: ServerView, words: StateMessages): RichText {
  const progress = progressOfLeader(view, leader);
  return progress.needs === 'copies'
    ? words.wants(leader.id, leader.currentTerm, progress.next, view.size)
    : replication(view, scene, leader, words);
}

/** Adds the branch that is shown and, when looking at the past, how far the run is recorded. */
function withPlace({ branch, behind = 0, clock }: ClusterView, support: string, words: StateMessages): string {
  const placed = branch === undefined ? support : `${words.branch(branch.number, branch.of)} ${support}`;
  return behind > 0 ? `${placed} ${words.knownUpTo(clock + behind)}` : placed;
}

interface Scene {
  /** One vote in a term, counted in that term only (PS-1, PS-2, RV-2, TM-3): who has lost an election cannot win it. */
  readonly votesAreFinal: boolean;
  readonly all: readonly ServerView[];
  readonly up: readonly ServerView[];
  readonly highest: Term;
  /** Running leaders and candidates, highest term first. */
  readonly leaders: readonly ServerView[];
  readonly candidates: readonly ServerView[];
  /** Running servers that ask who would vote for them (PV-1). */
  readonly preCandidates: readonly ServerView[];
  /** How many of those that must agree it can talk with, itself included. */
  readonly reach: (server: ServerView) => QuorumStatus;
  readonly isHeard: (server: ServerView) => boolean;
  /** With the votes that are already on their way it may get there, whatever is cut or down. */
  readonly mayStillWin: (candidate: ServerView) => boolean;
  readonly answersOnTheWay: (to: ServerId) => boolean;
}

function sceneOf(view: ClusterView): Scene {
  const all = serversOf(view);
  const up = all.filter(({ status }) => status === 'up');
  const byTerm = (role: ServerView['role']) =>
    up.filter((server) => server.role === role).sort((a, b) => b.currentTerm - a.currentTerm || a.id - b.id);
  const reach = ({ id }: ServerView) => quorumStatusForServer(view, id, serverReachability(view, id).back);
  return {
    votesAreFinal: !isRuleOff(view, 'votesTwice', 'forgetsVote', 'forgetsTerm', 'countsLateVotes'),
    all,
    up,
    highest: Math.max(0, ...all.map(({ currentTerm }) => currentTerm)),
    leaders: byTerm('leader'),
    candidates: byTerm('candidate'),
    preCandidates: byTerm('preCandidate'),
    reach,
    isHeard: (server) => hasQuorum(reach(server)),
    mayStillWin: (candidate) => mayStillWin(view, candidate),
    answersOnTheWay: (to) =>
      view.messages.some((m) => m.to === to && (m.kind === 'voteGranted' || m.kind === 'voteRefused')),
  };
}

/**
 * With the votes that it has, those on their way, and those that may still be given: a voter that runs must be able
 * to answer, and have the request, or be about to get it.
 */
function mayStillWin(view: ClusterView, { id, currentTerm, votes }: ServerView): boolean {
  // Not all messages are known, or votes of other terms count too, or somebody has resumed at this very instant and is about to read what waited for it.
  const resumes = serversOf(view).some(({ status, since }) => status === 'up' && since === view.clock);
  if (view.messagesLeftOut > 0 || resumes || isRuleOff(view, 'countsLateVotes')) return true;
  const isFlying = (kind: MessageKind, from: ServerId, to: ServerId) =>
    view.messages.some((m) => m.kind === kind && m.from === from && m.to === to && m.term === currentTerm);
  const canGive = (voter: ServerView) => {
    const votedFor = voter.currentTerm === currentTerm ? voter.votedFor : 0;
    const mayVote = votedFor === 0 || isRuleOff(view, 'votesTwice');
    const hears = !isCut(view, id, voter.id) || isFlying('voteRequest', id, voter.id);
    return voter.status === 'up' && !isCut(view, voter.id, id) && (votedFor === id || (mayVote && hears));
  };
  const possible = serversOf(view).filter(
    (voter) => votes[voter.id] === 1 || isFlying('voteGranted', voter.id, id) || canGive(voter),
  );
  return hasQuorum(quorumStatusForServer(view, id, idsOf(possible)));
}

const headline = (term: Term, text: RichText, support: RichText): Headline => ({
  term,
  text: plainText(text),
  support: plainText(support),
  broken: false,
});

function broken({ violations }: ClusterView, { highest }: Scene, words: StateMessages): Headline | undefined {
  const first = mainViolation(violations);
  if (first === undefined) return undefined;
  const name = isEarlyCheck(first.check) ? checkOf(first.check).label : undefined;
  return {
    term: first.check === 'electionSafety' ? first.term : highest,
    text: plainText(words.broken(words.violation(first), name)),
    support: violationSentence(first),
    broken: true,
  };
}

function misled({ verdict }: ClusterView, { highest }: Scene): Headline | undefined {
  if (verdict?.kind !== 'notLinearizable') return undefined;
  const { conflict } = verdict;
  return { term: highest, text: conflictHeadline(conflict), support: conflictDetail(conflict), broken: true };
}

/** Too few servers run, or too few can talk to each other, and no vote on its way can change that. */
function noMajority(view: ClusterView, scene: Scene, words: StateMessages): Headline | undefined {
  const { up, highest, leaders, candidates } = scene;
  if (candidates.some(scene.mayStillWin) || up.some(scene.isHeard)) return undefined;
  const running = quorumStatusForCluster(view, idsOf(up));
  const text = hasQuorum(running) ? words.fewLinks : words.fewServers(running, view.size);
  const [leader] = leaders;
  const support = leader === undefined ? words.nobodyCanWin : words.nobodyCanWinBut(leader.id, leader.currentTerm);
  // The bullet is of no one in particular: the newest term that still runs.
  const newest = Math.max(0, ...up.map(({ currentTerm }) => currentTerm));
  return headline(up.length === 0 ? highest : newest, text, support);
}

/** Someone asks for votes in a newer term than any running leader's, and may win or has just failed to. */
function election(view: ClusterView, scene: Scene, words: StateMessages): Headline | undefined {
  const { candidates, leaders } = scene;
  const term = candidates[0]?.currentTerm ?? 0;
  const running = candidates.filter(({ currentTerm }) => currentTerm === term);
  const able = running.filter((server) => scene.isHeard(server) || scene.mayStillWin(server));
  const [leader] = leaders;
  if (running.length === 0 || (leader !== undefined && leader.currentTerm >= term)) return undefined;
  // A leader with a majority is the better story than a candidate that cannot be heard.
  if (able.length === 0 && leader !== undefined && scene.isHeard(leader)) return undefined;

  if (isSplit(view, scene, term))
    return headline(term, words.split(term), words.votesEach(running.map((server) => tally(view, server))));
  const [first, ...others] = able.length > 0 ? able : running;
  const support = otherLeader(view, first!, leader, words);
  if (others.length > 0)
    return headline(
      term,
      words.rivals(
        [first!, ...others].map(({ id }) => id),
        [first!, ...others].every(hasAsked),
      ),
      support ?? words.votesEach(running.map((server) => tally(view, server))),
    );
  const asks = hasAsked(first!) ? words.asks(first!.id) : words.wantsVotes(first!.id);
  if (able.length === 0) return headline(term, asks, howFar(view, scene, first!, words));
  const votes = quorumStatusForServer(view, first!.id, votersFor(first!));
  const asked = allVotersIn(configurationKnownTo(view, first!.id).configuration);
  const refused = asked.filter((id) => first!.votes[id] === 2);
  const left = quorumStatusForServer(
    view,
    first!.id,
    asked.filter((id) => !refused.includes(id)),
  );
  if (scene.votesAreFinal && !hasQuorum(left))
    return headline(
      term,
      words.cannotWin(first!.id, term),
      words.refusals(first!.id, refused.length, asked.length, view.size),
    );
  const answered = first!.votes.filter((vote) => vote !== 0).length > 1 || scene.answersOnTheWay(first!.id);
  const text = answered ? words.needs(first!.id, votes) : asks;
  return headline(term, text, support ?? words.votesSoFar(first!.id, votes, asked.includes(first!.id)));
}

/** Its own vote counts once it is on disk, and only then do its requests leave (PS-1). */
const hasAsked = ({ id, votes }: ServerView): boolean => votes[id] === 1;
function tally(view: ClusterView, server: ServerView) {
  const members = allVotersIn(configurationKnownTo(view, server.id).configuration);
  const votes = votersFor(server).filter((id) => members.includes(id)).length;
  return { id: server.id, votes, counts: members.includes(server.id) };
}

/**
 * Nobody won this term and nobody can: counted over the votes cast, wherever they have got to, and the votes that
 * are still free. A server in a newer term may have voted in this one before, so then nothing is claimed; nor where a
 * log holds an entry of the term: somebody led it, though a disk may have lost a vote since; nor while servers go by
 * different members, since whoever learns of others may count on them.
 */
function isSplit(view: ClusterView, { all, highest, candidates, votesAreFinal }: Scene, term: Term): boolean {
  if (new Set(view.members?.goesBy.slice(1)).size > 1) return false;
  if (term !== highest || !votesAreFinal || all.some(({ lastTerm }) => lastTerm === term)) return false;
  const mayVote = (id: ServerId) =>
    all.filter((s) => s.currentTerm < term || s.votedFor === 0 || (s.currentTerm === term && s.votedFor === id));
  return (
    candidates.length > 0 && all.every(({ id }) => !hasQuorum(quorumStatusForServer(view, id, idsOf(mayVote(id)))))
  );
}

/** How far the messages of a server get that can talk to too few, and whose answers do not get back. */
function howFar(view: ClusterView, { all }: Scene, server: ServerView, words: StateMessages): RichText {
  const { there, back } = serverReachability(view, server.id);
  const reached = quorumStatusForServer(view, server.id, there);
  if (!hasQuorum(reached)) return words.reaches(server.id, reached, view.size);
  const { id, currentTerm, role, votes } = server;
  const mute = all.filter((other) => there.includes(other.id) && !back.includes(other.id));
  const voted = mute.every((other) => {
    return other.votedFor === id && other.currentTerm === currentTerm && votes[other.id] !== 1;
  });
  return words.unheard(
    id,
    mute.map((other) => other.id),
    role === 'candidate' && voted,
  );
}

function otherLeader(view: ClusterView, first: ServerView, leader: ServerView | undefined, words: StateMessages) {
  if (leader === undefined) return undefined;
  if (leader.transferee === first.id) return words.wantedBy(leader.id, first.id);
  const apart = sideOf(view, leader.id) !== sideOf(view, first.id);
  const { id, currentTerm, reads, lease } = leader;
  if (reads !== undefined) return words.holdsReads(id, currentTerm, reads);
  if (lease !== undefined && lease.ends > view.clock) return words.trustsLease(id, currentTerm);
  return apart
    ? words.leadsElsewhere(id, currentTerm, view.network.sides.length)
    : words.stillLeads(id, currentTerm, !isRuleOff(view, 'ignoresTermOfReplies'));
}

function leading(view: ClusterView, scene: Scene, words: StateMessages): Headline | undefined {
  const { leaders, candidates, preCandidates } = scene;
  const leader = leaderOf(view);
  if (leader === undefined) return undefined;
  const { id, currentTerm } = leader;
  if (whyLeaderIsIsolated(view, leader) !== '')
    return headline(currentTerm, words.leadsInVain(id, currentTerm), whyInVain(view, scene, leader, words));
  const rival = leaders.find((server) => server !== leader);
  const moment =
    rival === undefined
      ? (membershipActivityOf(view, leader, words) ?? leaderActivityOf(view, leader, words))
      : undefined;
  if (moment !== undefined) return headline(currentTerm, moment.text, moment.support);
  const lonely = [...candidates, ...preCandidates].find(
    (server) => (server.role === 'preCandidate' || server.currentTerm > currentTerm) && !scene.isHeard(server),
  );
  const support =
    (rival && otherLeader(view, leader, rival, words)) ??
    (lonely && words.asksInVain(lonely.id, lonely.role === 'preCandidate')) ??
    waitingReads(scene, words) ??
    replication(view, scene, leader, words);
  return headline(currentTerm, words.leads(id, currentTerm), support);
}

/** A follower's read waits for what the leader's does, so the leader comes first. */
function waitingReads({ leaders, up }: Scene, words: StateMessages): RichText | undefined {
  const server = [...leaders, ...up].find(({ reads }) => reads !== undefined);
  return server?.reads && words.readsWait(server.id, server.reads);
}

/** What keeps a leader from committing anything new, and others from taking its place. */
function whyInVain(view: ClusterView, scene: Scene, leader: ServerView, words: StateMessages): RichText {
  const held = rivalsBlockedBy(view, leader);
  if (held !== undefined) return words.inTheWay(held.loyal, leader.id, held.rivals);
  const why =
    whyLeaderIsIsolated(view, leader) === 'overtaken'
      ? words.leftBehind(leader.id)
      : howFar(view, scene, leader, words);
  const checks = view.network.options?.checkQuorum === true && !isRuleOff(view, 'leadsUnheard');
  if (checks) return say`${why} ${words.stepsDownSoon(leader.id)}`;
  return leader.reads ? say`${why} ${words.readsWait(leader.id, leader.reads)}` : why;
}

/** PV-1: nobody leads, and no term has begun yet. */
function asking(view: ClusterView, { preCandidates }: Scene, words: StateMessages): Headline | undefined {
  const [first] = preCandidates;
  if (first === undefined) return undefined;
  const ids = [...idsOf(preCandidates)].sort((a, b) => a - b);
  const votes = quorumStatusForServer(view, first.id, votersFor(first));
  const support = ids.length === 1 ? words.countsOn(first.id, votes, first.currentTerm + 1) : words.eachNeeds(votes);
  return headline(first.currentTerm, words.asksFirst(ids), support);
}

/** How far the leader's log has spread, and what it needs to commit more. */
function replication(view: ClusterView, scene: Scene, leader: ServerView, words: StateMessages): RichText {
  const { size } = view;
  const { id, lastIndex, commitIndex } = leader;
  if (scene.all.every((server) => server.lastIndex === 0)) return words.noEntries;
  const progress = progressOfLeader(view, leader);
  switch (progress.needs) {
    case 'nothing':
      return followers(view, leader, words);
    case 'unknown':
      return words.uncommitted(lastIndex - commitIndex);
    case 'ownEntry':
      return words.needsOwnEntry(id, progress.inherited, size);
    case 'copies': {
      const { next, inherited } = progress;
      return inherited === null ? words.copies(next, size) : words.waitsFor(id, inherited, size, next);
    }
    case 'answers':
      return words.storedUnheard(progress.next, size, id);
  }
}

/** Who has not yet what the leader has. */
function followers(view: ClusterView, leader: ServerView, words: StateMessages): RichText {
  const { id, lastIndex, lastTerm } = leader;
  // Whoever is no member is sent nothing.
  const members = membersIn(configurationKnownTo(view, id).configuration);
  const all = serversOf(view).filter((server) => members.includes(server.id));
  const unlike = all.filter((server) => server.lastIndex !== lastIndex || server.lastTerm !== lastTerm);
  if (unlike.length > 0)
    return unlike.every((server) => isBehind(view, leader, server))
      ? words.behind(unlike.map((server) => ({ id: server.id, missing: lastIndex - server.lastIndex })))
      : words.differ(idsOf(unlike), id);
  const writing = all.filter(({ durable }) => durable.sameTo < lastIndex);
  if (writing.length > 0) return words.writing(idsOf(writing));
  return all.length === view.size ? words.everyoneStored : words.membersStored;
}
const idsOf = (servers: readonly ServerView[]): readonly ServerId[] => servers.map(({ id }) => id);

function waiting({ network }: ClusterView, { all, highest }: Scene, words: StateMessages): Headline {
  const next = words.firstTimer(network.options?.preVote === true);
  const [paused] = all
    .filter((server) => server.status === 'paused' && server.role === 'leader')
    .sort((a, b) => b.currentTerm - a.currentTerm);
  if (paused !== undefined)
    return headline(paused.currentTerm, words.leaderPaused(paused.id, paused.currentTerm, paused.stalled), next);
  return headline(highest, highest === 0 ? words.waiting : words.nobodyLeads, next);
}
