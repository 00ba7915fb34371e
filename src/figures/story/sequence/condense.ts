/** Leaves out routine rows, merges those that repeat each other, and says how much time passes by itself. */
import { formatCount } from '#narration/core/numbers.ts';
import type { Micros } from '#sim/state/types.ts';
import { MS, SECOND } from '#sim/util/time.ts';
import type { Party } from '../../still/types.ts';
import type { DraftMark, DraftRound, DraftRow } from './draft-rows.ts';
import { linksText } from './network.ts';
import type { RowSource } from './sheet.ts';
import { type Band, type LinkChange, type Named, nameOfParty, type Remark } from '../types.ts';

/** Two elections that fail are a split vote, which is worth seeing. */
const MIN_MERGED_ELECTIONS = 3;
/** A shorter time is no more than a few round trips. */
const MIN_PAUSE = 100 * MS;

export const durationText = (time: Micros): string =>
  time < SECOND
    ? `${Math.round(time / MS)} ms`
    : `${time < 10 * SECOND ? Math.round(time / (100 * MS)) / 10 : formatCount(Math.round(time / SECOND))} s`;

export function condenseRows(rows: readonly DraftRow[], source: RowSource): readonly DraftRow[] {
  const told = withLastAttempts(withoutRoutine(rows, source));
  const merged = mergeRuns(told, isFailedElection, (run) => mergeElections(run, source.replay));
  return withPauses(mergeRuns(merged, ({ subject }) => subject?.kind === 'link', mergeLinkChanges));
}

/** Leaves out the rounds that only carry quiet entries, a PreVote that an election follows, and a last read's side effects. */
function withoutRoutine(rows: readonly DraftRow[], { mentions, replay, conflict }: RowSource): readonly DraftRow[] {
  const isAboutPreVote = mentions.has('PreVote');
  const lastResponse = rows.findLast(({ operation }) => operation?.isRead && operation.isFinished);
  function isRoutine(row: DraftRow, next: DraftRow | undefined): boolean {
    const { round, subject, marks, firstEvent, position } = row;
    if (subject?.kind !== 'band') return false;
    const all = [...marks.values()];
    if (subject.label === 'PreVote')
      return (
        !isAboutPreVote &&
        !round!.isForcedTimeout &&
        marks.get(subject.hub)?.state?.role === 'candidate' &&
        all.every(({ tags, log }) => tags.size === 0 && !log) &&
        next?.section === row.section &&
        next.subject?.kind === 'band' &&
        next.subject.label === 'election' &&
        next.subject.hub === subject.hub
      );
    const hasOnlyLogs = all.every(
      ({ state, notes, tags, conflictIndex }) =>
        !state && notes.length + tags.size === 0 && conflictIndex === undefined,
    );
    if (!hasOnlyLogs || round!.topic !== 'entries') return false;
    if (!round!.isForRead) {
      const { step } = replay.events[row.lastEvent]!;
      const isToldStep =
        step?.name === 'replicate' && (step.args.to.length > 0 || mentions.tellsEveryStep(row.section));
      const isInCaption = marks.size > 1 && (mentions.has('logs', row.section) || mentions.has('commits', row.section));
      return all.some(({ log }) => log) && !round!.hasStoryEntries && !isToldStep && !isInCaption;
    }
    // After a wrong response, even a client's entry would look like part of the fault.
    if (round!.hasStoryEntries && conflict?.event !== lastResponse?.lastEvent) return false;
    const followsResponse = rows[position - 1] === lastResponse && lastResponse?.section === row.section;
    return followsResponse && replay.events[firstEvent]!.step === replay.events.findLast(({ step }) => step)!.step;
  }
  const kept = new Set(rows.filter((row, i) => !isRoutine(row, rows[i + 1])));
  const sectionsWithRows = new Set(Array.from(kept, ({ section }) => section));
  return rows.filter((row) => kept.has(row) || !sectionsWithRows.has(row.section));
}

/** An attempt of an Elect step gives way to the next one, if that shows all of its servers again. */
function withLastAttempts(rows: readonly DraftRow[]): readonly DraftRow[] {
  const kept: DraftRow[] = [];
  for (const row of rows) {
    const attempt = kept.at(-1)!;
    const isReplaced = row.round?.isRetry === true && [...attempt.marks.keys()].every((party) => row.marks.has(party));
    if (isReplaced) kept[kept.length - 1] = replaceAttempt(attempt, row);
    else kept.push(row);
  }
  return kept;
}

/** Keeps the tags that are still true, such as the candidate's voters. */
function replaceAttempt(attempt: DraftRow, next: DraftRow): DraftRow {
  const marks = Array.from(next.marks, ([party, mark]): [Party, DraftMark] => {
    const earlier = attempt.marks.get(party);
    const tags = [...(earlier?.tags ?? [])].filter(([topic]) => topic === 'configuration');
    return [party, { ...earlier, ...mark, tags: new Map([...tags, ...mark.tags]) }];
  });
  return { ...next, firstEvent: attempt.firstEvent, startTime: attempt.startTime, marks: new Map(marks) };
}

/** Passes each run of consecutive rows of one kind within a section to `merge`. */
function mergeRuns(
  rows: readonly DraftRow[],
  isOfKind: (row: DraftRow) => boolean,
  merge: (run: readonly DraftRow[]) => readonly DraftRow[],
): readonly DraftRow[] {
  const runs: DraftRow[][] = [];
  for (const row of rows) {
    const previous = runs.at(-1)?.[0];
    if (previous?.section === row.section && isOfKind(previous) && isOfKind(row)) runs.at(-1)!.push(row);
    else runs.push([row]);
  }
  return runs.flatMap((run) => (run.length > 1 ? merge(run) : run));
}

function mergeLinkChanges(run: readonly DraftRow[]): readonly DraftRow[] {
  const changes = run.map(({ subject }) => subject as LinkChange);
  const { earlier } = changes[0]!;
  const last = changes.at(-1)!;
  const text = linksText(earlier, last.network, last.serverNames);
  return text === '' ? run : [{ ...run[0]!, lastEvent: run.at(-1)!.lastEvent, subject: { ...last, earlier, text } }];
}

const isFailedElection = ({ round, subject, marks }: DraftRow): boolean =>
  round?.topic === 'votes' &&
  subject?.kind === 'band' &&
  marks.get(subject.hub)?.state?.role !== 'leader' &&
  [...marks.values()].every(
    ({ log, comparesLogs, tags, conflictIndex }) =>
      (!log || comparesLogs) && !tags.has('votedFor') && conflictIndex === undefined,
  );

/** The last election stays as it is, to show why they fail. */
function mergeElections(run: readonly DraftRow[], names: Named): readonly DraftRow[] {
  const end = run.findLastIndex(({ round }) => round!.soloNote !== '');
  const candidates = run
    .slice(0, end)
    .flatMap(({ round, subject }) => (round!.soloNote === '' ? [] : (subject as Band).hub));
  return end < 0 || candidates.length < MIN_MERGED_ELECTIONS
    ? run
    : [...mergedRows(run.slice(0, end), candidates, names), ...run.slice(end)];
}

/** The servers may be on different sides of a partition, so no band joins them. Each timeout has one of `candidates`. */
function mergedRows(
  group: readonly DraftRow[],
  candidates: readonly Party[],
  { serverNames }: Named,
): readonly DraftRow[] {
  const marks = new Map<number, DraftMark>(
    group.flatMap((row) => Array.from(row.marks, ([party, mark]) => [party, { ...mark, notes: [], tags: new Map() }])),
  );
  const { lastEvent, endTime } = group.reduce((a, b) => (a.lastEvent > b.lastEvent ? a : b));
  const round: DraftRound = { topic: 'votes', soloNote: '', messages: [] };
  const row: DraftRow = { ...group[0]!, lastEvent, endTime, subject: null, round, marks };
  if (new Set(candidates).size === 1) {
    // Between two servers' symbols, the note could be about either.
    const name = marks.size > 1 ? `${nameOfParty(candidates[0]!, serverNames)} ` : '';
    marks.get(candidates[0]!)!.notes.push(['action', `${name}times out ${candidates.length} times`]);
    return [row];
  }
  const remark: Remark = { kind: 'remark', text: `${candidates.length} timeouts, no winner yet` };
  return [{ ...row, subject: remark, marks: new Map() }, row];
}

function withPauses(rows: readonly DraftRow[]): readonly DraftRow[] {
  let shownTime = Infinity;
  return rows.flatMap((row, i) => {
    const gap = row.startTime - shownTime;
    shownTime = Math.max(i === 0 ? 0 : shownTime, row.endTime);
    if (!row.isLive || gap < MIN_PAUSE) return row;
    const { section, firstEvent, position, startTime } = row;
    const subject = { kind: 'pause', text: `${durationText(gap)} later` } as const;
    return [
      {
        section,
        firstEvent,
        position,
        startTime,
        subject,
        lastEvent: firstEvent,
        endTime: startTime,
        isLive: true,
        marks: new Map(),
      },
      row,
    ];
  });
}
