/** Explains why something has not happened: what is missing, what blocks it, and which servers it is waiting for. */
import type { ServerId } from '../../raft/core/types.ts';
import type { Diagnosis, Candidacy, MembershipChangeWait } from '../../history/index.ts';
import type { Micros } from '../../sim/state/types.ts';
import { type RichText, plainText } from '../core/parts.ts';
import { CHANGE_WAITS } from '../membership/changes.ts';
import { EXPLANATION_TEXT, type ExplanationMessages } from './explanation-text.ts';

export interface AbsenceText {
  /** Without a full stop: "Entry 6 is not committed". */
  readonly headline: RichText;
  /** What is missing, and what stands in the way, in whole sentences. */
  readonly sentences: readonly RichText[];
  /** Servers that are waited for, and one line to stand beside their names: "unreachable from S1". No line comes twice. */
  readonly lines: readonly { readonly servers: readonly ServerId[]; readonly text: RichText }[];
}

type Of<Kind extends Diagnosis['kind']> = Extract<Diagnosis, { kind: Kind }>;

/** What is missing, as of `now`. */
export function absenceText(
  absence: Diagnosis,
  now: Micros,
  words: ExplanationMessages = EXPLANATION_TEXT,
): AbsenceText {
  switch (absence.kind) {
    case 'noAnswer': {
      const lines = 'missing' in absence.wait ? missingText(absence.wait, now, words) : [];
      return { headline: words.noAnswer(absence), sentences: words.whyNoAnswer(absence, now), lines };
    }
    case 'stale':
      return { headline: words.stale(absence), sentences: words.whyStale(absence), lines: [] };
    case 'notCommitted':
      return notCommitted(absence, now, words);
    case 'superseded': {
      const { index, other, stays } = absence;
      return { headline: words.notCommitted(index), sentences: [words.ousted(other, stays)], lines: [] };
    }
    case 'commitUnknown':
      return notKnown(absence, now, words);
    case 'compacted':
      return packed(absence, now, words);
    case 'handsOver':
      return handsOver(absence, now, words);
    case 'changePending':
      return notChanged(absence, now, words);
    case 'noVoter':
      return noVoter(absence, now, words);
    case 'configurationDiffers':
      return otherMembers(absence, now, words);
    case 'noLeader':
      return noLeader(absence, now, words);
  }
}

function notCommitted(absence: Of<'notCommitted'>, now: Micros, words: ExplanationMessages): AbsenceText {
  const { index, term, copies, needed, group, everywhere, safety, leader, leaderTerm, blocked, own } = absence;
  return {
    headline: safety === undefined ? words.notCommitted(index) : words.safety[safety](index),
    sentences: [
      ...(safety === undefined ? [] : words.startingEntry(safety)),
      words.onDisks(index, copies, needed, group),
      ...(blocked === '' ? [] : words.blocked[blocked](term, leader, leaderTerm, own)),
      ...(everywhere && safety === undefined ? [words.everywhere] : []),
    ],
    lines: linesOf(absence, now, words),
  };
}

function notKnown(absence: Of<'commitUnknown'>, now: Micros, words: ExplanationMessages): AbsenceText {
  const { server, index, term, leader, leaderTerm, blocked, own } = absence;
  const waits = {
    '': () => [words.tells(leader, server)],
    unreached: () => [words.cannotTell(leader, server)],
    answers: () => [words.mustHear(leader)],
    noLeader: () => [words.nobodyTells],
    leaderLacksIt: () => [words.lacksIt(leader, leaderTerm)],
    olderTerm: () => words.blocked.olderTerm(term, leader, leaderTerm, own),
  } satisfies Record<typeof blocked, () => readonly RichText[]>;
  return {
    headline: words.notKnown(server, index),
    sentences: [words.isCommitted(index), ...waits[blocked]()],
    lines: linesOf(absence, now, words),
  };
}

function packed(
  { server, index, last, leads, missing }: Of<'compacted'>,
  now: Micros,
  words: ExplanationMessages,
): AbsenceText {
  return {
    headline: leads ? words.cannotSend(server, index) : words.inSnapshot(server, index),
    sentences: [words.beginsAfter(server, last), ...(leads ? [words.sentInstead(index)] : [])],
    lines: toldOnce(missing.map((one) => [one.server, () => words.missing(one.because, server, one.at - now)])),
  };
}

function handsOver({ leader, to, at, missing }: Of<'handsOver'>, now: Micros, words: ExplanationMessages): AbsenceText {
  return {
    headline: words.takesNoCommands(leader),
    sentences: [
      words.handsOver(leader, to),
      missing === null ? words.mayLead(leader, to) : words.mustBeLevel(leader, to),
      ...(at === Infinity ? [] : [words.leadsOnIn(leader, to, at - now)]),
    ],
    lines: missing === null ? [] : [{ servers: [to], text: words.missing(missing.because, leader, missing.at - now) }],
  };
}

const waitText = (wait: MembershipChangeWait): readonly RichText[] => CHANGE_WAITS[wait.rule].explanation(wait);

const missingText = (
  { leader, missing }: Pick<MembershipChangeWait, 'leader' | 'missing'>,
  now: Micros,
  words: ExplanationMessages,
): AbsenceText['lines'] =>
  toldOnce(missing.map(({ server, because, at }) => [server, () => words.missing(because, leader, at - now)]));

function notChanged({ wait }: Of<'changePending'>, now: Micros, words: ExplanationMessages): AbsenceText {
  return {
    headline: CHANGE_WAITS[wait.rule].hasStarted ? words.notOver : words.notChanged,
    sentences: waitText(wait),
    lines: missingText(wait, now, words),
  };
}

function noVoter({ server, as, wait, disturbs }: Of<'noVoter'>, now: Micros, words: ExplanationMessages): AbsenceText {
  return {
    headline: words.noVoter[as](server),
    sentences: [
      words.countsNot[as],
      ...(wait === null ? [] : waitText(wait)),
      ...(disturbs === '' ? [] : words.disturbs[disturbs](server)),
    ],
    lines: wait === null ? [] : missingText(wait, now, words),
  };
}

function otherMembers(absence: Of<'configurationDiffers'>, now: Micros, words: ExplanationMessages): AbsenceText {
  const { server, own, since, leader, now: members, leaderSince, because, missing } = absence;
  return {
    headline: words.otherMembers(server, leader),
    sentences: [
      words.goesBy(server, own, since),
      words.goesBy(leader, members, leaderSince),
      words.whyOthers[because](server, leader),
    ],
    lines:
      missing === null ? [] : [{ servers: [server], text: words.missing(missing.because, leader, missing.at - now) }],
  };
}

function linesOf(
  absence: Of<'notCommitted' | 'commitUnknown'>,
  now: Micros,
  words: ExplanationMessages,
): AbsenceText['lines'] {
  const { leader, blocked, missing } = absence;
  // Whoever leads without the entry sends it to nobody.
  const sender = blocked === 'leaderLacksIt' ? 0 : leader;
  return toldOnce(missing.map(({ server, because, at }) => [server, () => words.missing(because, sender, at - now)]));
}

/** What is the same of several servers is said of all of them at once. */
function toldOnce(lines: readonly (readonly [ServerId, (many: boolean) => RichText])[]): AbsenceText['lines'] {
  const same = new Map<string, { readonly servers: Set<ServerId>; readonly text: (many: boolean) => RichText }>();
  for (const [server, text] of lines) {
    const key = plainText(text(false));
    const line = same.get(key) ?? { servers: new Set(), text };
    line.servers.add(server);
    same.set(key, line);
  }
  return [...same.values()].map(({ servers, text }) => ({
    servers: [...servers].sort((a, b) => a - b),
    text: text(servers.size > 1),
  }));
}

/** Too few can talk to each other, and no candidate may still get there with votes that are on their way. */
const nobodyCanWin = ({ most, candidates, needed }: Of<'noLeader'>): boolean =>
  most < needed && candidates.every(({ mayWin }) => !mayWin);

function noLeader(absence: Of<'noLeader'>, now: Micros, words: ExplanationMessages): AbsenceText {
  if (absence.deadlock) return { headline: words.deadlock, sentences: words.whyDeadlock(absence.deadlock), lines: [] };
  const {
    needed,
    group,
    leader,
    leaderTerm,
    up,
    most,
    candidates,
    stickyVoters,
    checksQuorum,
    slow,
    next,
    at,
    manual,
  } = absence;
  const few =
    up === 0 ? words.noneUp : up < needed ? words.fewUp(up, needed, group) : words.fewTogether(most, needed, group);
  const waits = manual ? [words.chooseTimer] : next === 0 ? [] : [words.nextTimer(next, at - now)];
  const isTold = candidates.some(({ missing }) => missing.some(({ because }) => because === 'sticky'));
  return {
    headline: leader === 0 ? words.nobodyLeads : words.leadsInVain(leader, leaderTerm),
    sentences: [
      ...(slow === null ? [] : [words.slowVotes(slow.round, slow.shortest, slow.longest)]),
      ...(nobodyCanWin(absence) ? [words.nobodyWins(leader !== 0, few)] : []),
      ...inSameStand(candidates).map((same) => words.candidates(same)),
      ...(stickyVoters.length === 0 || isTold ? [] : [words.loyal(stickyVoters, leader)]),
      ...(stickyVoters.length === 0 ? [] : [words.unheardLeader[checksQuorum](leader)]),
      ...(up === 0 ? [] : waits),
    ],
    lines: toldOnce(
      candidates.flatMap((candidacy) =>
        candidacy.missing.map(
          (vote) => [vote.server, (many: boolean) => words.noVote(vote, candidacy, vote.at - now, many)] as const,
        ),
      ),
    ),
  };
}

/** Candidates of one term with the same number of votes. */
function inSameStand(candidates: readonly Candidacy[]): readonly (readonly Candidacy[])[] {
  const groups = new Map<string, Candidacy[]>();
  for (const candidacy of candidates) {
    const { term, votes, needed, group, isNonVoter, isPreVote } = candidacy;
    const key = [term, votes, needed, group, isNonVoter, isPreVote].join(' ');
    groups.set(key, [...(groups.get(key) ?? []), candidacy]);
  }
  return [...groups.values()];
}
