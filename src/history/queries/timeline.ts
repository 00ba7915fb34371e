/** What the timeline draws of a time range: lives of the servers, marks, partitions, and messages while few. */
import type { Configuration, ServerId, Term } from '../../raft/core/types.ts';
import { isClientCommand } from '../../sim/commands/index.ts';
import {
  CLIENT,
  type EventId,
  type LossReason,
  type MessageId,
  type MessageKind,
  type Micros,
} from '../../sim/state/types.ts';
import type { ClientStatus } from '../../sim/clients/knowledge.ts';
import { commitsBetween, type TimelineCommit } from '../record/commit-record.ts';
import type { History } from '../record/history.ts';
import { countWhile, sampleEvenly } from '../../sim/util/binary-search.ts';
import { eventsBetween, messagesBetween } from './timeline-details.ts';
import type { PartitionPoint, ConfigurationPoint, TimelineMark, TrackPiece } from '../record/timeline-record.ts';

export interface TimelineQuery {
  readonly from: Micros;
  readonly to: Micros;
  /** With more messages than this none is drawn. */
  readonly maxMessages: number;
  /** With more events than this none is listed; 0 = none wanted. */
  readonly maxEvents: number;
}

export interface TimelineData {
  readonly from: Micros;
  readonly to: Micros;
  readonly tracks: readonly TimelineTrack[];
  readonly marks: readonly TimelineMark[];
  /** In the order of events. */
  readonly commits: readonly TimelineCommit[];
  readonly messages: readonly TimelineMessage[];
  /** There are more messages in this range than were asked for. Of what is older than the recent events none is left. */
  readonly messagesOmitted: boolean;
  readonly partitions: readonly TimelinePartition[];
  /** Who decided from when to when; nothing where the members have never changed. */
  readonly configurations: readonly TimelineConfiguration[];
  /** In the order of time. */
  readonly events: readonly TimelineEvent[];
  readonly eventsOmitted: boolean;
}

/** One server's row. */
export interface TimelineTrack {
  readonly server: ServerId;
  /** Each holds until the next one; the first may begin before `from`. */
  readonly pieces: readonly TrackPiece[];
}
/** One message between servers, or between one and the client. */
export interface TimelineMessage {
  readonly id: MessageId;
  readonly from: ServerId;
  readonly to: ServerId;
  /** Which client is at one end; absent between servers. */
  readonly client?: number;
  readonly sentAt: Micros;
  /** When it arrived or was lost; when it will arrive while it flies. */
  readonly endAt: Micros;
  readonly kind: MessageKind;
  readonly term: Term;
  /** Entries of an append, else 0. */
  readonly count: number;
  readonly end: 'arrived' | 'flying' | LossReason;
  /** CQ-3: it arrived at a server that hears a leader, and that gives no answer. */
  readonly ignored?: true;
  /** The event that sent it, and the one in which it ended; NO_EVENT while it flies. */
  readonly sentBy: EventId;
  readonly endedBy: EventId;
}
/** One event on its server's row, or the client's. */
export interface TimelineEvent {
  readonly event: EventId;
  readonly at: Micros;
  readonly server: ServerId;
  /** Bits of `Mark`. */
  readonly marks: number;
  /** At which client it happened; absent at a server. */
  readonly atClient?: number;
  /** What the client knows from here on. */
  readonly client?: ClientStatus;
}
/** The network was, or is, cut into these sides. */
export interface TimelinePartition {
  readonly at: Micros;
  /** Infinity while it lasts. */
  readonly until: Micros;
  readonly sides: readonly (readonly ServerId[])[];
}

/** These servers decide; while old and new members must both agree, `outgoing` are the old ones. */
export interface TimelineConfiguration {
  readonly at: Micros;
  /** Infinity while they still do. */
  readonly until: Micros;
  readonly configuration: Configuration;
}

/** As many as the eye can part on a wide screen; the tracks share theirs. */
const MAX_PIECES = 2000;
const MAX_MARKS = 250;
const MAX_COMMITS = 250;

export function queryTimeline(history: History, { from, to, maxMessages, maxEvents }: TimelineQuery): TimelineData {
  const { tracks, marks, partitions, configurations, commits } = history.timeline;
  const messages = maxMessages === 0 ? null : messagesBetween(history, from, to, maxMessages);
  const events = maxEvents === 0 ? [] : eventsBetween(history, from, to, maxEvents);
  const most = Math.floor(MAX_PIECES / tracks.length);
  const recorded = Object.values(marks).flatMap(({ items }) =>
    sampleEvenly(timeOf(items), items.length, from, to, MAX_MARKS).map((place) => items[place]!),
  );
  return {
    from,
    to,
    tracks: tracks.map(({ items }, i) => ({ server: i + 1, pieces: piecesIn(items, from, to, most) })),
    marks: [...recorded, ...operationsIn(history, from, to)].sort((a, b) => a.event - b.event),
    commits: commitsBetween(commits, from, to, MAX_COMMITS),
    messages: messages ?? [],
    messagesOmitted: messages === null,
    partitions: partitionsBetween(partitions.items, from, to),
    configurations: configurationsBetween(configurations.items, from, to),
    events: events ?? [],
    eventsOmitted: events === null,
  };
}

const timeOf =
  (items: readonly { readonly at: Micros }[]) =>
  (place: number): Micros =>
    items[place]!.at;

/** From the last point before `from` on. */
function piecesIn(points: readonly TrackPiece[], from: Micros, to: Micros, most: number): TrackPiece[] {
  const first =
    Math.max(
      1,
      countWhile(points, ({ at }) => at <= from),
    ) - 1;
  const since = points[first]!.at;
  const later = sampleEvenly(timeOf(points), points.length, Math.max(from, since + 1), to, most);
  return [first, ...later].map((place) => {
    const { at, role, term, status } = points[place]!;
    return { at, role, term, status };
  });
}

/** Clients' writes and reads, from the commands of the run. */
function operationsIn({ end, commandEvents }: History, from: Micros, to: Micros): TimelineMark[] {
  const { commands } = end.run;
  const marks: TimelineMark[] = [];
  let before = -1;
  for (const place of sampleEvenly(timeOf(commands), commandEvents.length, from, to, MAX_MARKS)) {
    // Of neighbours that are drawn as one, the last that is an operation; none where all are something else.
    let last = place;
    while (last > before && !isClientCommand(commands[last]!.name) && commands[last]!.at >= from) last--;
    if (last > before && isClientCommand(commands[last]!.name)) {
      const { at, name, args } = commands[last]!;
      marks.push({ at, event: commandEvents[last]!, server: CLIENT, kind: 'client', name, args });
    }
    before = place;
  }
  return marks;
}

function configurationsBetween(
  points: readonly ConfigurationPoint[],
  from: Micros,
  to: Micros,
): readonly TimelineConfiguration[] {
  if (points.length === 1) return [];
  const first =
    Math.max(
      1,
      countWhile(points, ({ at }) => at <= from),
    ) - 1;
  const since = points[first]!.at;
  const later = sampleEvenly(timeOf(points), points.length, Math.max(from, since + 1), to, MAX_MARKS);
  return [first, ...later].map((place, i, places) => {
    const { at, configuration } = points[place]!;
    const next = points[places[i + 1] ?? place + 1];
    return { at, until: next?.at ?? Infinity, configuration };
  });
}

/** The last of them that began before `from` may last into it. */
function partitionsBetween(points: readonly PartitionPoint[], from: Micros, to: Micros): TimelinePartition[] {
  const first =
    Math.max(
      1,
      countWhile(points, ({ at }) => at <= from),
    ) - 1;
  const cuts: TimelinePartition[] = [];
  const since = points[first]?.at ?? 0;
  for (const place of [
    first,
    ...sampleEvenly(timeOf(points), points.length, Math.max(from, since + 1), to, MAX_MARKS),
  ]) {
    const { at, sides } = points[place] ?? { at: 0, sides: [] };
    const until = points[place + 1]?.at ?? Infinity;
    if (sides.length > 0 && at <= to && until >= from) cuts.push({ at, until, sides });
  }
  return cuts;
}
