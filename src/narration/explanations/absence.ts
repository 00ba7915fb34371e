/** Explains why something has not happened: what is missing, what blocks it, and which servers it is waiting for. */
import type { ServerId } from '../../raft/core/types.ts';
import type { Diagnosis, Candidacy, MembershipChangeWait } from '../../history/index.ts';
import type { Micros } from '../../sim/state/types.ts';
import { type RichText, plainText } from '../core/parts.ts';
import { CHANGE_WAITS } from '../membership/changes.ts';
import { EXPLANATION_TEXT, type ExplanationMessages } from './explanation-text.ts';

export interface AbsenceText {
  /** A title without a period: "Entry 6 is not committed". */
  readonly headline: RichText;
  /** Whole sentences that say what is missing and what blocks it. */
  readonly sentences: readonly RichText[];
  /**
   * The servers that are being waited for, grouped by a short reason to show next to their names: "unreachable from
   * S1".
   */
  readonly lines: readonly { readonly servers: readonly ServerId[]; readonly text: RichText }[];
}

type DiagnosisOf<Kind extends Diagnosis['kind']> = Extract<Diagnosis, { kind: Kind }>;

/** Builds the text for a diagnosis. Times in the text are relative to `now`. */
export function absenceText(
  absence: Diagnosis,
  now: Micros,
  strings: ExplanationMessages = EXPLANATION_TEXT,
): AbsenceText {
  switch (absence.kind) {
    case 'noAnswer': {
      const lines = 'missing' in absence.wait ? missingText(absence.wait, now, strings) : [];
      return { headline: strings.noResponse(absence), sentences: strings.whyNoResponse(absence, now), lines };
    }
    case 'stale':
      return { headline: strings.stale(absence), sentences: strings.whyStale(absence), lines: [] };
    case 'notCommitted':
      return notCommitted(absence, now, strings);
    case 'superseded': {
      const { index, conflictIndex, maySurvive } = absence;
      return {
        headline: strings.notCommitted(index),
        sentences: [strings.superseded(conflictIndex, maySurvive)],
        lines: [],
      };
    }
    case 'commitUnknown':
      return commitUnknown(absence, now, strings);
    case 'compacted':
      return compacted(absence, now, strings);
    case 'transfersLeadership':
      return transferInProgress(absence, now, strings);
    case 'changePending':
      return changePending(absence, now, strings);
    case 'noVoter':
      return noVoter(absence, now, strings);
    case 'configurationDiffers':
      return configurationDiffers(absence, now, strings);
    case 'noLeader':
      return noLeader(absence, now, strings);
  }
}

function notCommitted(absence: DiagnosisOf<'notCommitted'>, now: Micros, strings: ExplanationMessages): AbsenceText {
  const { index, term, copies, needed, group, isOnEveryServer, safety, leader, leaderTerm, blocked, ownTermIndex } =
    absence;
  return {
    headline: safety === undefined ? strings.notCommitted(index) : strings.safety[safety](index),
    sentences: [
      ...(safety === undefined ? [] : strings.startingEntry(safety)),
      strings.onDisks(index, copies, needed, group),
      ...(blocked === '' ? [] : strings.blocked[blocked](term, leader, leaderTerm, ownTermIndex)),
      ...(isOnEveryServer && safety === undefined ? [strings.everywhere] : []),
    ],
    lines: linesOf(absence, now, strings),
  };
}

function commitUnknown(absence: DiagnosisOf<'commitUnknown'>, now: Micros, strings: ExplanationMessages): AbsenceText {
  const { server, index, term, leader, leaderTerm, blocked, ownTermIndex } = absence;
  const waits = {
    '': () => [strings.willInform(leader, server)],
    unreached: () => [strings.cannotInform(leader, server)],
    answers: () => [strings.awaitingAcknowledgments(leader)],
    noLeader: () => [strings.noLeaderToAnnounce],
    leaderLacksIt: () => [strings.leaderMissingEntry(leader, leaderTerm)],
    olderTerm: () => strings.blocked.olderTerm(term, leader, leaderTerm, ownTermIndex),
  } satisfies Record<typeof blocked, () => readonly RichText[]>;
  return {
    headline: strings.notKnown(server, index),
    sentences: [strings.isCommitted(index), ...waits[blocked]()],
    lines: linesOf(absence, now, strings),
  };
}

function compacted(
  { server, index, last, isLeader, missing }: DiagnosisOf<'compacted'>,
  now: Micros,
  strings: ExplanationMessages,
): AbsenceText {
  return {
    headline: isLeader ? strings.cannotSend(server, index) : strings.inSnapshot(server, index),
    sentences: [strings.beginsAfter(server, last), ...(isLeader ? [strings.sentInstead(index)] : [])],
    lines: groupLines(missing.map((copy) => [copy.server, () => strings.missing(copy.because, server, copy.at - now)])),
  };
}

function transferInProgress(
  { leader, to, at, missing }: DiagnosisOf<'transfersLeadership'>,
  now: Micros,
  strings: ExplanationMessages,
): AbsenceText {
  return {
    headline: strings.takesNoCommands(leader),
    sentences: [
      strings.transferring(leader, to),
      missing === null ? strings.sentTimeoutNow(leader, to) : strings.mustCatchUp(leader, to),
      ...(at === Infinity ? [] : [strings.transferDeadline(leader, to, at - now)]),
    ],
    lines:
      missing === null ? [] : [{ servers: [to], text: strings.missing(missing.because, leader, missing.at - now) }],
  };
}

const waitText = (wait: MembershipChangeWait): readonly RichText[] => CHANGE_WAITS[wait.rule].explanation(wait);

const missingText = (
  { leader, missing }: Pick<MembershipChangeWait, 'leader' | 'missing'>,
  now: Micros,
  strings: ExplanationMessages,
): AbsenceText['lines'] =>
  groupLines(missing.map(({ server, because, at }) => [server, () => strings.missing(because, leader, at - now)]));

function changePending({ wait }: DiagnosisOf<'changePending'>, now: Micros, strings: ExplanationMessages): AbsenceText {
  return {
    headline: CHANGE_WAITS[wait.rule].hasStarted ? strings.changeInProgress : strings.notChanged,
    sentences: waitText(wait),
    lines: missingText(wait, now, strings),
  };
}

function noVoter(
  { server, as, wait, disruption }: DiagnosisOf<'noVoter'>,
  now: Micros,
  strings: ExplanationMessages,
): AbsenceText {
  return {
    headline: strings.noVoter[as](server),
    sentences: [
      strings.whyNotCounted[as],
      ...(wait === null ? [] : waitText(wait)),
      ...(disruption === '' ? [] : strings.disruption[disruption](server)),
    ],
    lines: wait === null ? [] : missingText(wait, now, strings),
  };
}

function configurationDiffers(
  absence: DiagnosisOf<'configurationDiffers'>,
  now: Micros,
  strings: ExplanationMessages,
): AbsenceText {
  const { server, ownConfiguration, entryIndex, leader, leaderConfiguration, leaderEntryIndex, because, missing } =
    absence;
  return {
    headline: strings.differentConfiguration(server, leader),
    sentences: [
      strings.usesConfiguration(server, ownConfiguration, entryIndex),
      strings.usesConfiguration(leader, leaderConfiguration, leaderEntryIndex),
      strings.whyDifferent[because](server, leader),
    ],
    lines:
      missing === null ? [] : [{ servers: [server], text: strings.missing(missing.because, leader, missing.at - now) }],
  };
}

function linesOf(
  absence: DiagnosisOf<'notCommitted' | 'commitUnknown'>,
  now: Micros,
  strings: ExplanationMessages,
): AbsenceText['lines'] {
  const { leader, blocked, missing } = absence;
  // A leader that doesn't have the entry can't send it.
  const sender = blocked === 'leaderLacksIt' ? 0 : leader;
  return groupLines(
    missing.map(({ server, because, at }) => [server, () => strings.missing(because, sender, at - now)]),
  );
}

/** Groups the servers that have the same text into one line. `many` tells the text to use the plural. */
function groupLines(lines: readonly (readonly [ServerId, (many: boolean) => RichText])[]): AbsenceText['lines'] {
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

/** Whether too few servers can reach each other, and no candidate can still win with votes that are in flight. */
const isUnwinnable = ({ maxConnected, candidates, needed }: DiagnosisOf<'noLeader'>): boolean =>
  maxConnected < needed && candidates.every(({ mayWin }) => !mayWin);

function noLeader(absence: DiagnosisOf<'noLeader'>, now: Micros, strings: ExplanationMessages): AbsenceText {
  if (absence.deadlock)
    return { headline: strings.deadlock, sentences: strings.whyDeadlock(absence.deadlock), lines: [] };
  const {
    needed,
    group,
    leader,
    leaderTerm,
    upCount,
    maxConnected,
    candidates,
    stickyVoters,
    checksQuorum,
    slowVoteRound,
    next,
    at,
    manual,
  } = absence;
  const shortfall =
    upCount === 0
      ? strings.noneUp
      : upCount < needed
        ? strings.tooFewUp(upCount, needed, group)
        : strings.tooFewConnected(maxConnected, needed, group);
  const waits = manual ? [strings.chooseTimer] : next === 0 ? [] : [strings.nextTimer(next, at - now)];
  const mentionsStickiness = candidates.some(({ missing }) => missing.some(({ because }) => because === 'sticky'));
  return {
    headline: leader === 0 ? strings.noLeaderTitle : strings.cannotCommit(leader, leaderTerm),
    sentences: [
      ...(slowVoteRound === null
        ? []
        : [strings.slowVotes(slowVoteRound.round, slowVoteRound.shortest, slowVoteRound.longest)]),
      ...(isUnwinnable(absence) ? [strings.noServerCanWin(leader !== 0, shortfall)] : []),
      ...groupCandidates(candidates).map((same) => strings.candidates(same)),
      ...(stickyVoters.length === 0 || mentionsStickiness ? [] : [strings.stickyFollowers(stickyVoters, leader)]),
      ...(stickyVoters.length === 0 ? [] : [strings.leaderWithoutQuorum[checksQuorum](leader)]),
      ...(upCount === 0 ? [] : waits),
    ],
    lines: groupLines(
      candidates.flatMap((candidacy) =>
        candidacy.missing.map(
          (vote) => [vote.server, (many: boolean) => strings.noVote(vote, candidacy, vote.at - now, many)] as const,
        ),
      ),
    ),
  };
}

/** Groups the candidates that are in the same term and have the same number of votes. */
function groupCandidates(candidates: readonly Candidacy[]): readonly (readonly Candidacy[])[] {
  const groups = new Map<string, Candidacy[]>();
  for (const candidacy of candidates) {
    const { term, votes, needed, group, isNonVoter, isPreVote } = candidacy;
    const key = [term, votes, needed, group, isNonVoter, isPreVote].join(' ');
    groups.set(key, [...(groups.get(key) ?? []), candidacy]);
  }
  return [...groups.values()];
}
