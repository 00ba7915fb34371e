/** Requests for votes that loyal servers do not answer (CQ-3): a dashed line to a hollow dot, as long as somebody waits. */
import { memo, useEffect, useState } from 'react';
import { colorTermOfMessage, termColorSlot } from '../../../kit/term-colors.ts';
import { segmentsPath } from '../../../geometry/paths.ts';
import {
  boxesOverlap,
  boxContains,
  distanceToBox,
  segmentMeetsBox,
  type Box,
  type Point,
} from '../../../geometry/plane.ts';
import { TOKEN_CLEARANCE_RADII } from '../../../geometry/stage/ring.ts';
import { pointOnRoute } from '../../../geometry/stage/routes.ts';
import { textWidth } from '../../../geometry/text-width.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { actions, live, type State, type TimelineMessage, useStore } from '../../../store/index.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import { routeBetween } from '../layout/message-routes.ts';
import styles from './notes.module.css';
import { isElecting } from './tokens.tsx';
import { stageText } from '../text.ts';

/** Those who ask while others may stay silent, as text; '' for nobody. */
const selectAskers = ({ servers, network }: State): string =>
  network.options.stickiness
    ? servers
        .slice(1)
        .filter(({ role, status }) => isElecting(role) && status === 'up')
        .map(({ id }) => id)
        .join(' ')
    : '';
/** In a longer candidacy with more messages none is told. */
const MOST_STROKES = 300;
const NONE: readonly TimelineMessage[] = [];

/** Since the present candidacy of each began, which is when its timer was set. */
export function useUnansweredRequests(): readonly TimelineMessage[] {
  const askers = useStore(selectAskers);
  const when = useStore(({ playing, speed, clock }) => (askers === '' || (playing && speed > 1) ? -1 : clock));
  const { epoch } = useStoreFields('epoch');
  const [strokes, setStrokes] = useState(NONE);

  useEffect(() => {
    let current = true;
    const since = new Map(askers.split(' ').map((id) => [Number(id), live.timers[2 * (Number(id) - 1)] ?? Number.NaN]));
    const from = Math.min(...since.values());
    if (when >= 0 && Number.isFinite(from))
      void actions.fetchTimeline(from, when, MOST_STROKES).then((timeline) => {
        const isOpen = ({ ignored, from, sentAt, endAt }: TimelineMessage) =>
          ignored === true && sentAt >= (since.get(from) ?? Infinity) && endAt <= when;
        const open = timeline.messages.filter(isOpen);
        if (current) setStrokes((before) => (idsOf(before) === idsOf(open) ? before : open));
      });
    return () => {
      current = false;
    };
  }, [askers, when, epoch]);
  return when >= 0 ? strokes : NONE;
}

const idsOf = (strokes: readonly TimelineMessage[]): string => strokes.map(({ id }) => id).join();

export interface UnansweredNote {
  readonly from: number;
  readonly to: number;
  readonly term: number;
  /** Null among many servers, where a line to each would be a fan over everything. */
  readonly start: Point | null;
  readonly dot: Point;
}
interface Placed {
  readonly notes: readonly UnansweredNote[];
  readonly said: Said | null;
  readonly arrangement: Arrangement;
}
interface Said {
  /** The middle of its baseline. */
  readonly at: Point;
  readonly box: Box;
}

const DOT = 6.5;
const SIZE = 13.5;

/** One for each that does not answer, words beside the first that has room for them, and the picture that they leave. */
export function placeUnanswered(strokes: readonly TimelineMessage[], arrangement: Arrangement): Placed {
  if (strokes.length === 0 || arrangement.ring.mode === 'grid') return { notes: NOTHING, said: null, arrangement };
  const notes = strokes.flatMap(({ from, to, kind, term }): UnansweredNote[] => {
    const way = routeBetween({ from, to, fate: 'arrive', duplicate: false }, arrangement);
    const dot = way && pointOnRoute(way, way.length - DOT);
    return dot
      ? [
          {
            from,
            to,
            term: colorTermOfMessage(kind, term),
            start: arrangement.ring.mode === 'ring' ? way.from : null,
            dot,
          },
        ]
      : [];
  });
  const said = notes.map(({ dot }) => besideDot(dot, notes, arrangement)).find((place) => place !== null) ?? null;
  const taken = notes.map(({ dot: { x, y } }) => ({ left: x - DOT, right: x + DOT, top: y - DOT, bottom: y + DOT }));
  const texts = [...arrangement.texts, ...taken, ...(said ? [said.box] : [])];
  return { notes, said, arrangement: { ...arrangement, texts } };
}
const NOTHING: readonly UnansweredNote[] = [];

function besideDot({ x, y }: Point, notes: readonly UnansweredNote[], arrangement: Arrangement): Said | null {
  const { compact, frame, positions, ring, texts, links } = arrangement;
  if (compact || ring.mode !== 'ring') return null;
  const half = textWidth(stageText.noAnswer, SIZE, true) / 2;
  const aside = half + DOT + 6;
  const places = [
    { x, y: y - DOT - 7 },
    { x: x - aside, y: y + 4.5 },
    { x: x + aside, y: y + 4.5 },
    { x, y: y + DOT + 16 },
    { x: x - aside, y: y - DOT },
    { x: x + aside, y: y - DOT },
  ];
  for (const at of places) {
    const box = { left: at.x - half, right: at.x + half, top: at.y - SIZE, bottom: at.y + 3 };
    const isFree =
      boxContains(frame, box) &&
      texts.every((text) => !boxesOverlap(text, box)) &&
      positions.slice(1).every((token) => distanceToBox(token, box) >= ring.radius * TOKEN_CLEARANCE_RADII) &&
      notes.every(({ start, dot }) => distanceToBox(dot, box) >= DOT && !(start && segmentMeetsBox(start, dot, box))) &&
      links.every(({ a, b }) => !segmentMeetsBox(a, b, box));
    if (isFree) return { at, box };
  }
  return null;
}

/** Below the servers, as all that only the network knows. */
export const UnansweredRequests = memo(function UnansweredRequests({ notes, said }: Omit<Placed, 'arrangement'>) {
  return (
    <>
      {notes.map(({ from, to, term, start, dot }) => (
        <g key={`${from} ${to}`} data-term={termColorSlot(term)}>
          {start && <path className={styles.under} d={segmentsPath([{ a: start, b: dot }])} />}
          {start && <path className={styles.ignored} d={segmentsPath([{ a: start, b: dot }])} />}
          <circle className={styles.dot} cx={dot.x} cy={dot.y} r={DOT} />
        </g>
      ))}
      {said && (
        <text className={styles.noAnswer} x={said.at.x} y={said.at.y} textAnchor="middle">
          {stageText.noAnswer}
        </text>
      )}
    </>
  );
});
