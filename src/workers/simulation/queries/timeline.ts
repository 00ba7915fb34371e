/**
 * A stretch of the timeline, kept small however long the stretch is: what is narrower than the eye can part is told by
 * its end, and of crowded marks the clients' and the timeouts' give way.
 */
import {
  type History,
  queryTimeline,
  type TimelineData,
  type TimelineMark,
  type TimelineQuery,
  type TrackPiece,
} from '../../../history/index.ts';

/** Of the space-time diagram, which is drawn from what is asked for once. */
const MOST_STROKES = 1200;
const MOST_DOTS = 2000;
const MOST_MARKS = 48;
/** Shared by all servers. */
const MOST_PIECES = 900;
/** The most telling first. */
const RANKS: readonly TimelineMark['kind'][] = ['violation', 'leader', 'command', 'timeout', 'snapshot', 'client'];

export function queryBoundedTimeline(history: History, query: TimelineQuery): TimelineData {
  const whole = queryTimeline(history, {
    ...query,
    maxMessages: Math.min(query.maxMessages, MOST_STROKES),
    maxEvents: Math.min(query.maxEvents, MOST_DOTS),
  });
  return thinTimeline(whole);
}

export function thinTimeline(whole: TimelineData): TimelineData {
  const { from, to, tracks, marks } = whole;
  const width = (to - from) / Math.floor(MOST_PIECES / Math.max(1, tracks.length));
  return {
    ...whole,
    tracks: tracks.map(({ server, pieces }) => ({ server, pieces: lastOfEach(pieces, from, width) })),
    marks: mostTelling(marks),
  };
}

/** Of the pieces that begin within the same `width` the last, since it is the one that goes on. */
function lastOfEach(pieces: readonly TrackPiece[], from: number, width: number): readonly TrackPiece[] {
  const bucket = ({ at }: TrackPiece) => Math.floor((at - from) / width);
  return pieces.filter((piece, i) => i + 1 === pieces.length || bucket(piece) !== bucket(pieces[i + 1]!));
}

/** In the order of time. */
function mostTelling(marks: readonly TimelineMark[]): readonly TimelineMark[] {
  if (marks.length <= MOST_MARKS) return marks;
  const rank = ({ kind }: TimelineMark) => RANKS.indexOf(kind);
  return [...marks]
    .sort((a, b) => rank(a) - rank(b) || b.event - a.event)
    .slice(0, MOST_MARKS)
    .sort((a, b) => a.event - b.event);
}
