/** Chooses the entries that each row of a sequence figure shows, and their labels. */
import { type Entry, entryAt, lastIndex, type Log, sameEntry } from '#raft/core/log.ts';
import type { Index, Server } from '#raft/core/types.ts';
import { type EventId, NO_EVENT } from '#sim/state/types.ts';
import type { Party } from '../../still/types.ts';
import { cellOf, isCommittedBy, snapshotCellOf } from '../events/cells.ts';
import type { DraftMark, DraftRow } from './draft-rows.ts';
import type { RowSource } from './sheet.ts';
import type { Cell, LogEnd } from '../types.ts';

/** The relative widths of boxes. */
const WIDTHS: Readonly<Record<Cell['label'], number>> = { named: 3, command: 3, term: 1, none: 0.5 };

/** How much width a log may take to reach back to an entry, by the reason for showing that entry. */
const ROOM = { start: 15, conflict: 45, named: 17, changed: 10.5, unshared: 7.5 };

/** Earlier entries that take no more width than this are not worth leaving out. */
const MAX_KEPT_PREFIX = 2;

/** A row with more logs may leave out an unchanged entry although its caption names it. */
const MAX_LOGS_WITH_CONTEXT = 2;

interface DrawnLog {
  readonly log: Log;
  readonly event: EventId;
}

const hasEntryAt = (log: Log | undefined, index: Index, entry: Entry): boolean =>
  log !== undefined && (index <= log.base.index || (index <= lastIndex(log) && sameEntry(entryAt(log, index)!, entry)));

/** Takes the rows from top to bottom, because a row shows what differs from the rows above it. */
export class LogEnds {
  /** Whether some server's commitIndex has differed from what the filled entries suggest. */
  needsCommitIndex = false;
  private readonly source: RowSource;
  private readonly drawnLogs = new Map<Party, DrawnLog>();
  /** The author of starting logs has typed their terms, so no entry goes without one. */
  private readonly quietLabel: Cell['label'];

  constructor(source: RowSource) {
    const { nodes } = source.replay.start;
    this.source = source;
    this.quietLabel = nodes.some(({ server }) => server.persistent.log.length > 0) ? 'term' : 'none';
    for (const { id, server } of nodes) this.drawnLogs.set(id, { log: server.persistent.log, event: NO_EVENT });
  }

  of(row: DraftRow): ReadonlyMap<Party, LogEnd> {
    const servers = this.serversWithLogsIn(row);
    const firstChange = Math.min(...servers.map((server) => this.firstChangeAt(server, row)));
    for (const { id, persistent } of servers) this.drawnLogs.set(id, { log: persistent.log, event: row.lastEvent });
    const running = servers.filter(({ id }) => row.marks.get(id)!.state?.status !== 'down');
    // A single message between servers says this in its note and its tags.
    const isExplained = row.subject?.kind === 'arrow' && row.subject.from > 0;
    this.needsCommitIndex ||= !isExplained && running.some((server) => this.differsFromFill(server, row.lastEvent));
    const firstIndexes = servers.map((server) => this.firstIndexOf(server, row, firstChange));
    return new Map(
      servers.map((server) => {
        // Logs of the same length start at the same index.
        const first = Math.min(
          ...firstIndexes.filter((_, n) => lastIndex(servers[n]!.persistent.log) === lastIndex(server.persistent.log)),
        );
        const { commitIndex } = server.volatile;
        const end = this.endOf(server, row, first, firstChange);
        return [server.id, running.includes(server) ? { ...end, commitIndex } : end];
      }),
    );
  }

  lostCellsOf({ lostEntries = [] }: DraftMark, { lastEvent }: DraftRow): readonly Cell[] {
    const { replay, mentions } = this.source;
    return lostEntries.map((lost) => cellOf(replay, lost, lastEvent, mentions.isMadeUp(lost.entry) ? 'term' : 'named'));
  }

  private serversWithLogsIn(row: DraftRow): readonly Server[] {
    const { round, firstEvent } = row;
    const marks = [...row.marks.values()];
    if (round?.topic !== 'entries') {
      const onlyAppendsNoop = ({ state, log, conflictIndex }: DraftMark): boolean =>
        state?.role === 'leader' && firstEvent !== NO_EVENT && !conflictIndex && this.endsQuietly(log!);
      return marks.flatMap((mark) =>
        mark.comparesLogs || mark.illustratesCaption || (mark.log && !onlyAppendsNoop(mark)) ? mark.server! : [],
      );
    }
    const isAboutTerms =
      !round.hasStoryEntries &&
      marks.some(({ state }) => state) &&
      marks.every(({ notes, conflictIndex }) => notes.length === 0 && !conflictIndex);
    const showsLogs =
      marks.some(({ illustratesCaption }) => illustratesCaption) ||
      (!isAboutTerms && marks.some(({ log, learnsCommit }) => log || (learnsCommit && round.hasStoryEntries)));
    // Every participant's log counts toward the majority, even if it hasn't changed.
    return showsLogs ? marks.map(({ server }) => server!) : [];
  }

  /** The first row has all of the `start` lines' logs. Of a longer set-up, it needs only the entries that some server lacks. */
  private isStartingEntry(log: Log, index: Index, { firstEvent }: DraftRow): boolean {
    if (firstEvent !== NO_EVENT) return false;
    const entry = entryAt(log, index);
    if (!this.source.replay.hasBegin || entry === undefined) return true;
    return [...this.drawnLogs.values()].some((other) => !hasEntryAt(other.log, index, entry));
  }

  private endsQuietly(log: Log): boolean {
    const last = entryAt(log, lastIndex(log));
    return last !== undefined && this.source.mentions.isQuiet(last);
  }

  private labelAt(
    { id, persistent: { log } }: Server,
    index: Index,
    { marks, round, subject, firstEvent }: DraftRow,
  ): Cell['label'] {
    const { mentions } = this.source;
    const { conflictIndex, comparesLogs } = marks.get(id)!;
    const entry = entryAt(log, index)!;
    if (index === conflictIndex) return 'named';
    if (mentions.isMadeUp(entry)) return 'term';
    if (mentions.hasEntry(entry)) return 'named';
    if (!mentions.isQuiet(entry)) return 'command';
    // A row that is about a quiet entry has to say so.
    const isSubject =
      subject?.kind === 'band' ? !round!.hasStoryEntries : subject?.kind === 'arrow' && subject.from > 0;
    const replacesEntry = [...marks.values()].some(({ lostEntries }) => lostEntries?.[0]!.entry.index === index);
    if (replacesEntry || (index === lastIndex(log) && (comparesLogs || isSubject))) return 'command';
    return index === lastIndex(log) && (firstEvent === NO_EVENT || !round?.hasStoryEntries) ? 'term' : this.quietLabel;
  }

  /** The first entry that is new or has become committed since the server's log was last drawn. */
  private firstChangeAt({ id, persistent: { log } }: Server, { firstEvent, lastEvent }: DraftRow): Index {
    const { end, hasBegin } = this.source.replay;
    if (hasBegin && firstEvent === NO_EVENT) return log.base.index || Infinity;
    const { log: earlier, event = NO_EVENT } = this.drawnLogs.get(id) ?? {};
    let first = Infinity;
    for (let index = lastIndex(log); index > Math.max(log.base.index, lastIndex(log) - ROOM.changed); index--) {
      const entry = entryAt(log, index)!;
      if (
        !hasEntryAt(earlier, index, entry) ||
        isCommittedBy(end, entry, event) !== isCommittedBy(end, entry, lastEvent)
      )
        first = index;
    }
    return earlier?.base.index === log.base.index || log.base.index === 0 ? first : log.base.index;
  }

  /** Whether the filled entries would give a wrong idea of the server's commitIndex. */
  private differsFromFill({ persistent: { log }, volatile: { commitIndex } }: Server, event: EventId): boolean {
    const { replay, mentions } = this.source;
    const last = entryAt(log, commitIndex);
    if (last && !isCommittedBy(replay.end, last, event)) return true;
    for (let index = Math.max(commitIndex, log.base.index) + 1; index <= lastIndex(log); index++) {
      const entry = entryAt(log, index)!;
      if (!mentions.isQuiet(entry)) return isCommittedBy(replay.end, entry, event);
    }
    return false;
  }

  private firstIndexOf(server: Server, row: DraftRow, firstChange: Index): Index {
    const {
      id,
      persistent: { log },
      volatile,
    } = server;
    const { mentions } = this.source;
    const mark = row.marks.get(id)!;
    const others = [...this.drawnLogs.values()];
    const newest = JSON.stringify(entryAt(log, lastIndex(log))?.payload);
    const isStartingEntry = (index: Index): boolean => this.isStartingEntry(log, index, row);
    function roomFor(index: Index, entry: Entry): number {
      if (index === mark.conflictIndex) return ROOM.conflict;
      if (mentions.hasEntry(entry, row.section)) return ROOM.named;
      if (isStartingEntry(index)) return ROOM.start;
      if (index === mark.lostEntries?.[0]!.entry.index) return ROOM.changed;
      if (mentions.isQuiet(entry)) return index > volatile.commitIndex ? ROOM.unshared : 0;
      // A request that was appended twice shows both of its entries.
      if (index >= firstChange || JSON.stringify(entry.payload) === newest) return ROOM.changed;
      const isShared = index <= volatile.commitIndex && others.every((other) => hasEntryAt(other.log, index, entry));
      return isShared ? 0 : ROOM.unshared;
    }
    let first = lastIndex(log);
    let shownWidth = 0;
    let width = 0;
    for (let index = first; index > log.base.index && width <= ROOM.conflict; index--) {
      width += WIDTHS[this.labelAt(server, index, row)];
      // A log is never only boxes without text.
      const isBlank = shownWidth === WIDTHS.none * (lastIndex(log) - index) && width <= ROOM.unshared;
      if (width > roomFor(index, entryAt(log, index)!) && !isBlank) continue;
      first = index;
      shownWidth = width;
    }
    const hasNewSnapshot = firstChange <= log.base.index && width <= ROOM.changed;
    return hasNewSnapshot || (width <= ROOM.conflict && width - shownWidth <= MAX_KEPT_PREFIX) ? 1 : first;
  }

  private endOf(server: Server, row: DraftRow, first: Index, firstChange: Index): LogEnd {
    const { log } = server.persistent;
    const hasSnapshot = first <= log.base.index;
    const cells: Cell[] = hasSnapshot ? [snapshotCellOf(log)] : [];
    for (let index = Math.max(first, log.base.index + 1); index <= lastIndex(log); index++) {
      const label = this.labelAt(server, index, row);
      const isFarBack = label === 'command' && lastIndex(log) - index > ROOM.changed / WIDTHS.command;
      const entry = entryAt(log, index)!;
      cells.push({ ...cellOf(this.source.replay, { log, entry }, row.lastEvent, isFarBack ? 'term' : label), index });
    }
    const written = cells.filter(({ label }) => label !== 'none');
    const isNeeded = ({ index, text, kind }: Cell): boolean =>
      this.isStartingEntry(log, index, row) ||
      index >= firstChange ||
      index === row.marks.get(server.id)!.conflictIndex ||
      (kind === 'command' && text === written.at(-1)!.text) ||
      (row.marks.size === 1 && firstChange === Infinity) ||
      (row.marks.size <= MAX_LOGS_WITH_CONTEXT &&
        index > log.base.index &&
        this.source.mentions.hasEntry(entryAt(log, index)!, row.section));
    const firstNeeded = (written.find(isNeeded) ?? written.at(-1))?.index ?? first;
    return { hiddenCount: hasSnapshot ? 0 : first - 1, cells, firstNeeded };
  }
}
