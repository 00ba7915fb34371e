/** Rows that later events can still join, and how they become a figure's rows. */
import { lastIndex, lastTerm, type Log, termAt } from '#raft/core/log.ts';
import type { Index, Server } from '#raft/core/types.ts';
import type { Envelope } from '#sim/state/envelope.ts';
import type { EventId, Micros } from '#sim/state/types.ts';
import type { Party, ServerLook } from '../../still/types.ts';
import { finishBand } from './band-messages.ts';
import type { EntryInLog } from '../events/cells.ts';
import { LogEnds } from './log-ends.ts';
import type { RowSource } from './sheet.ts';
import type { Annotation, AnnotationTopic, Mark, Row, RowSubject } from '../types.ts';

export interface DraftMark {
  state?: ServerLook;
  log?: Log;
  /** The server's latest state in this row. */
  server?: Server;
  notes: Annotation[];
  /** A later tag replaces an earlier one with the same topic. */
  readonly tags: Map<AnnotationTopic, string>;
  /** The state that `show:` asks for. */
  stateTags?: readonly Annotation[];
  lostEntries?: readonly EntryInLog[];
  hasResponded?: true;
  learnsCommit?: boolean;
  /** Set for a candidate, and for a voter whose log is more up to date. */
  comparesLogs?: true;
  /** Set if the story asks for its log, although that doesn't change here. */
  illustratesCaption?: true;
  /** The index that the violation is about, or 0. */
  conflictIndex?: Index;
}

/** What a band is about. */
export interface DraftRound {
  readonly topic: 'votes' | 'entries' | 'other';
  /** What its hub does if no other server takes part. */
  soloNote: string;
  /** Set if a Time out step starts it. Its hub then has `soloNote` even if others take part. */
  isForcedTimeout?: boolean;
  /** Set if the previous row is an earlier attempt of the same Elect step. */
  isRetry?: boolean;
  /** Set if it is part of a Read step. */
  readonly isForRead?: boolean;
  /** Set if it stores or commits an entry that is not quiet. */
  hasStoryEntries?: boolean;
  /** The messages that have arrived in the band. */
  readonly messages: Envelope[];
}

export interface DraftRow extends Pick<Row, 'section' | 'firstEvent' | 'operation'> {
  readonly position: number;
  lastEvent: EventId;
  /** The times of the first and the last event. */
  readonly startTime: Micros;
  endTime: Micros;
  readonly isLive: boolean;
  /** Set if it has no events, and only shows the state at the end of its section. */
  readonly isState?: true;
  subject: RowSubject | null;
  round?: DraftRound;
  readonly marks: Map<Party, DraftMark>;
}

/** A read's tags give way if their section would have more than this many. */
const MAX_TAGS = 2;

export function finishRows(drafts: readonly DraftRow[], source: RowSource): readonly Row[] {
  const { replay } = source;
  const logEnds = new LogEnds(source);
  limitTags(drafts);
  dropLateMajorityNotes(drafts);
  illustrateCaptions(drafts, source);
  const logsByRow = drafts.map((draft) => logEnds.of(draft));
  const showsCommitIndex = logEnds.needsCommitIndex || source.mentions.asksFor('commitIndex');
  return drafts.map((draft, i): Row => {
    const { section, firstEvent, lastEvent, subject, round, operation } = draft;
    const changesLogs = [...draft.marks.values()].some(({ log }) => log !== undefined);
    const isSolo = round !== undefined && draft.marks.size === 1;
    const reasons = new Set<string>();
    // Only the first of several voters with the same reason gives it.
    const shorten = ([topic, text]: Annotation): Annotation => [
      topic,
      topic === 'denial' && reasons.size === reasons.add(text).size ? text.split(':')[0]! : text,
    ];
    const marks = [...draft.marks].map(([party, mark]): Mark => {
      const { state, conflictIndex, lostEntries } = mark;
      const log = logsByRow[i]!.get(party);
      const isTimedOutHub = round?.isForcedTimeout && subject?.kind === 'band' && subject.hub === party;
      const action = isSolo || isTimedOutHub ? round.soloNote : '';
      const notes = mergeSkips(mark.notes).map(shorten);
      return {
        party,
        ...(state && { state }),
        ...(log && { log: showsCommitIndex ? log : { ...log, commitIndex: undefined } }),
        ...(lostEntries && { lostCells: logEnds.lostCellsOf(mark, draft) }),
        notes:
          action === ''
            ? notes
            : [['action', state?.role === 'leader' && isTimedOutHub ? `${action} and wins` : action], ...notes],
        tags: [...mark.tags, ...(mark.stateTags ?? [])],
        ...(conflictIndex !== undefined && { conflictIndex }),
      };
    });
    return {
      section,
      firstEvent,
      lastEvent,
      subject: isSolo ? null : subject?.kind === 'band' ? finishBand(subject, round!, changesLogs, replay) : subject,
      marks,
      serverNames: replay.serverNames,
      ...(operation && { operation }),
    };
  });
}

/** A band can include later copies of an entry. Then an arrow below it no longer brings the copy that makes a majority. */
function dropLateMajorityNotes(drafts: readonly DraftRow[]): void {
  drafts.forEach(({ marks, lastEvent }, position) => {
    for (const mark of marks.values()) {
      if (mark.notes.every(([topic]) => topic !== 'majority')) continue;
      const { log } = mark.server!.persistent;
      const hasEntry = (other: DraftMark): boolean =>
        other.log !== undefined && termAt(other.log, lastIndex(log)) === lastTerm(log);
      if (drafts.slice(0, position).some((row) => row.lastEvent > lastEvent && [...row.marks.values()].some(hasEntry)))
        mark.notes = mark.notes.filter(([topic]) => topic !== 'majority');
    }
  });
}

/** The last reads of a section keep their tags, because its caption is about them. */
function limitTags(drafts: readonly DraftRow[]): void {
  const all = drafts.flatMap(({ section, marks }) => Array.from(marks.values(), ({ tags }) => ({ section, tags })));
  const counts: number[] = [];
  for (const { section, tags } of all) counts[section] = (counts[section] ?? 0) + tags.size;
  for (const { section, tags } of all)
    for (const topic of ['readIndex', 'value'] as const)
      if (counts[section]! > MAX_TAGS && tags.delete(topic)) counts[section]!--;
}

/** A caption about logs gets those of its section's last row that has a running server. */
function illustrateCaptions(drafts: readonly DraftRow[], { mentions }: RowSource): void {
  const sectionsWithLogs = new Set<number>();
  const lastMarks = new Map<number, readonly DraftMark[]>();
  for (const { section, marks, isState } of drafts) {
    const running = [...marks.values()].filter(({ server, state }) => server && state?.status !== 'down');
    if (running.some(({ log, comparesLogs, illustratesCaption }) => log || comparesLogs || illustratesCaption))
      sectionsWithLogs.add(section);
    if (running.length > 0 && !(isState && lastMarks.has(section))) lastMarks.set(section, running);
  }
  for (const [section, marks] of lastMarks)
    if (!sectionsWithLogs.has(section) && mentions.has('logs', section))
      for (const mark of marks) mark.illustratesCaption = true;
}

/** Entries that are skipped for the same reason share a note, which has all of their indexes. */
function mergeSkips(notes: readonly Annotation[]): readonly Annotation[] {
  const skips = notes.flatMap(([topic, text]) => (topic === 'skip' ? [text.replace('entry ', '').split(': ')] : []));
  const merged = Array.from(new Set(skips.map(([, reason]) => reason)), (reason): Annotation => {
    const indexes = skips.flatMap(([index, own]) => (own === reason ? index! : []));
    return ['skip', `${indexes.length > 1 ? 'entries' : 'entry'} ${indexes.join(', ')}: ${reason}`];
  });
  return [...notes.filter(([topic]) => topic !== 'skip'), ...merged];
}
