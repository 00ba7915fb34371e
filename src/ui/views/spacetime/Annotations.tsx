import { memo, useMemo } from 'react';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { MessageShape } from '../../kit/glyphs/index.ts';
import type { Box, Point } from '../../geometry/plane.ts';
import {
  boxAround,
  placeGlyphs,
  placeDiagramLabels,
  type PlacedGlyph,
  type LabelPosition,
  type LabelRequest,
} from '../../geometry/spacetime/labels.ts';
import { CLIENT_ROW_ID, clientLineY, diagramRowY } from '../../geometry/spacetime/rows.ts';
import { labelPriorityOf } from '../../geometry/message-priority.ts';
import type { PlacedStroke } from '../../geometry/spacetime/strokes.ts';
import { preVoteSigns, isHeartbeatTraffic } from '../../geometry/timeline/strokes.ts';
import { plainText, sentenceOf } from '../../../narration/index.ts';
import type { Micros } from '../../../sim/state/types.ts';
import type { EventRow } from '../../../history/describe/types.ts';
import type { TimelineMark } from '../../store/index.ts';
import { messageLabel } from '../../components/text/message-labels.ts';
import { transferGaps } from '../../components/timeline/transfer-gaps.ts';
import { markLabel } from '../../components/timeline/TimelineHeader.tsx';
import { IgnoredRequestMarks } from '../../components/timeline/shapes.tsx';
import { diagramPointOf, type AnnotatedLayerProps } from './diagram.ts';
import { LifelineCommitFlags } from './lifelines.tsx';
import styles from './SpaceTime.module.css';
import { spaceTimeText } from './text.ts';

interface AnnotationsProps extends AnnotatedLayerProps {
  readonly chainStrokes: readonly PlacedStroke[];
  readonly otherStrokes: readonly PlacedStroke[];
  /** The times at the left and right edges of the viewport. */
  readonly visibleFrom: Micros;
  readonly visibleTo: Micros;
}

/** More message glyphs than this would clutter the diagram. */
const MAX_GLYPHS = 40;

/** Draws the glyphs on messages, the labels of messages and events, and the ring around the selected event. */
export const Annotations = memo(function Annotations(props: AnnotationsProps) {
  const { chain, ids, layout, compact } = props;
  const fontSize = compact ? 13 : 15;
  const { glyphs, ignoredPoints, texts, occupiedBoxes } = useMemo(() => arrange(props, fontSize), [props, fontSize]);
  const event = chain?.event;
  const ring =
    event && (ids.includes(event.server) || isClientEvent(event)) ? diagramPointOf(props, dotOf(props, event)) : null;
  return (
    <g>
      <LifelineCommitFlags {...props} occupiedBoxes={occupiedBoxes} />
      <IgnoredRequestMarks at={ignoredPoints} radius={layout.bulletRadius * 0.45} />
      {glyphs.map(({ placed, at: point, angle }) => (
        <g key={placed.stroke.id} transform={`translate(${point.x} ${point.y})`}>
          <MessageShape
            kind={placed.stroke.kind}
            term={placed.stroke.term}
            count={placed.stroke.count}
            unit={layout.glyphHalfHeight}
            direction={angle}
          />
        </g>
      ))}
      {ring && <circle className={styles.ring} cx={ring.x} cy={ring.y} r={layout.bulletRadius * 1.65} />}
      {texts.map(({ key, text, position, strong }) => (
        <text
          key={key}
          className={styles.label}
          data-strong={strong || undefined}
          x={position.x}
          y={position.y}
          fontSize={fontSize}
          textAnchor={position.anchor}
        >
          <SubscriptText text={text} inSvg />
        </text>
      ))}
    </g>
  );
});

interface Text {
  readonly key: string;
  readonly text: string;
  readonly position: LabelPosition;
  readonly strong: boolean;
}

/**
 * Places glyphs and labels without overlaps. The selected event's causal chain has priority, then other events, then
 * other messages by importance.
 */
function arrange(props: AnnotationsProps, fontSize: number) {
  const {
    chainStrokes,
    otherStrokes,
    chain,
    ids,
    layout,
    base: baseTime,
    scale,
    visibleFrom,
    visibleTo,
    at,
    viewAs,
    compact,
    bare: hidesLabels,
    firstWrite,
  } = props;
  const { glyphHalfHeight: glyphSize, bulletRadius, rowHeight } = layout;
  const nowX = (at - baseTime) * scale;
  const frame: Box = {
    left: (visibleFrom - baseTime) * scale + 4,
    right: (visibleTo - baseTime) * scale - 4,
    top: -26,
    bottom: rowHeight * ids.length + 20,
  };
  const clientY = clientLineY(layout, ids.length);
  // `a` and `b` are the start and end points of a message's line.
  const inView = ({ a, b }: PlacedStroke) => b.x > frame.left && a.x < frame.right;
  const pointAt = (server: number, time: Micros): Point => ({
    x: (time - baseTime) * scale,
    y: ids.includes(server) ? diagramRowY(ids.indexOf(server), rowHeight) : -14,
  });
  const occupiedBoxes: Box[] = bulletsOf(props).map((point) => boxAround(point, bulletRadius));
  // The requests that their receivers have ignored because of leader stickiness.
  const ignoredRequests = [...chainStrokes, ...otherStrokes].filter(
    (item) => item.stroke.ignored && inView(item) && item.b.x <= nowX,
  );
  const ignoredPoints = ignoredRequests.map(({ b }) => b);
  occupiedBoxes.push(...ignoredPoints.map((point) => boxAround(point, bulletRadius * 0.45)));

  const obstacles: Box[] = ids.map((_, i) => ({
    ...boxAround({ x: 0, y: diagramRowY(i, rowHeight) }, 4),
    left: -Infinity,
    right: nowX,
  }));
  if (firstWrite !== null) obstacles.push({ ...frame, top: clientY - 4, bottom: clientY + 22 });
  if (layout.clients.length > 0) obstacles.push({ ...frame, top: rowHeight * ids.length, bottom: layout.height });
  // Reserve space for the term bullets at the left edge, the partition labels, and the note next to the playhead.
  for (let i = 0; i < ids.length; i++)
    occupiedBoxes.push(boxAround({ x: frame.left + 17, y: diagramRowY(i, rowHeight) }, bulletRadius));
  for (const { y } of props.bands)
    occupiedBoxes.push({ left: frame.left, right: frame.left + 190, top: y - 24, bottom: y - 4 });

  if (!compact) occupiedBoxes.push({ left: nowX + 10, right: nowX + 210, top: -6, bottom: 36 });

  // A label keeps a distance of `reach` from its point, and a vertical distance of `rise` from the lifeline.
  const horizontalPlacement = { rise: layout.leaderThickness / 2, slope: 0 as const };
  const rows = chain
    ? [...chain.events.values()].sort((a, b) => Number(b === chain.event) - Number(a === chain.event))
    : [];
  const events = rows
    .filter((item) => item.at >= visibleFrom && item.at <= visibleTo)
    .map((item) => ({
      key: `event ${item.id}`,
      strong: item.id === chain?.event?.id,
      text: plainText(sentenceOf(item).headline),
      at: isClientEvent(item) ? diagramPointOf(props, dotOf(props, item)) : pointAt(item.server, item.at),
      reach: item.id === chain?.event?.id ? bulletRadius * 1.8 : bulletRadius,
      ...horizontalPlacement,
    }));
  // For the labels of leadership transfers: how long the cluster had no leader, by event id.
  const gaps = transferGaps(props.diagram.marks, (server) => props.diagram.lifelines.get(server) ?? []);
  const labeledEvents = new Set(rows.map(({ id }) => id));
  const markLabels = props.diagram.marks
    .filter((mark) => mark.at >= visibleFrom && mark.at <= Math.min(visibleTo, at) && !labeledEvents.has(mark.event))
    // Client writes are labeled on the client's own row.
    .filter((mark) => mark.kind !== 'client' && !isManualStep(mark) && (viewAs === 0 || rowOf(mark) === viewAs))
    .map((mark) => ({
      key: `mark ${mark.event} ${mark.kind}`,
      strong: false,
      text: markLabel(mark, gaps.get(mark.event)),
      at: pointAt(rowOf(mark), mark.at),
      reach: bulletRadius,
      ...horizontalPlacement,
    }));
  if (chain?.event && !isClientEvent(chain.event))
    occupiedBoxes.push(boxAround(pointAt(chain.event.server, chain.event.at), bulletRadius * 1.7));

  const texts: Text[] = [];
  const placeLabels = (requests: readonly (LabelRequest & { readonly key: string; readonly strong: boolean })[]) =>
    placeDiagramLabels(requests, { size: fontSize, taken: occupiedBoxes, lifelines: obstacles, frame }).forEach(
      (position, i) => {
        const { key, text, strong } = requests[i]!;
        if (position && text !== '') texts.push({ key, text, position, strong });
      },
    );
  const byPriority = (a: PlacedStroke, b: PlacedStroke) =>
    labelPriorityOf(a.stroke) - labelPriorityOf(b.stroke) || Math.abs(a.b.x - nowX) - Math.abs(b.b.x - nowX);
  const visibleStrokes = otherStrokes.filter(
    (item) => item.look !== 'lost' && inView(item) && !(chain && isHeartbeatTraffic(item.stroke.kind)),
  );
  const candidates =
    visibleStrokes.length <= MAX_GLYPHS
      ? visibleStrokes
      : visibleStrokes.filter(({ stroke }) => !isHeartbeatTraffic(stroke.kind));

  const chainGlyphs = placeGlyphs([...chainStrokes].filter(inView).sort(byPriority), nowX, glyphSize, occupiedBoxes);
  placeLabels(events);
  placeLabels(labelsOf(chainGlyphs, glyphSize));
  if (!hidesLabels) {
    placeLabels(markLabels);
    placeLabels(
      ignoredRequests.map(({ stroke, b }) => ({
        key: `ignored ${stroke.id}`,
        text: spaceTimeText.noReply,
        at: b,
        reach: 6,
        strong: false,
        ...horizontalPlacement,
      })),
    );
  }
  const otherGlyphs = placeGlyphs(
    [...candidates].sort(byPriority).slice(0, MAX_GLYPHS),
    nowX,
    glyphSize,
    occupiedBoxes,
  );
  if (!hidesLabels) placeLabels(labelsOf(otherGlyphs, glyphSize));
  return { glyphs: [...otherGlyphs, ...chainGlyphs], ignoredPoints, texts, occupiedBoxes };
}

/** Returns label requests for the glyphs. A round of heartbeats gets only one label. */
function labelsOf(glyphs: readonly PlacedGlyph[], glyphSize: number) {
  const labeledRounds = new Set<string>();
  return glyphs.flatMap(({ placed: { stroke, a, b }, at, isNow }) => {
    const round = `${stroke.kind} ${stroke.from} ${stroke.sentAt}`;
    if (isHeartbeatTraffic(stroke.kind) && labeledRounds.has(round)) return [];
    labeledRounds.add(round);
    const slope = b.y > a.y ? (1 as const) : (-1 as const);
    return [
      {
        key: `stroke ${stroke.id}`,
        text: messageLabel(stroke.kind, stroke.count),
        at,
        reach: glyphSize * 1.4,
        slope,
        // The label of a message that is still in flight goes in front of the message.
        ahead: isNow,
        strong: false,
      },
    ];
  });
}

/** Whether an event belongs to a client. Network events also have no server, so the id isn't enough. */
const isClientEvent = ({ server, happenings }: EventRow): boolean =>
  server === CLIENT_ROW_ID && happenings.some(({ what }) => what.startsWith('client'));

/** Whether a mark is a step of the manual clock. Such a step needs no label, because its effect has one. */
const isManualStep = ({ name, args }: TimelineMark): boolean => 'message' in args || name === 'completeWrite';

/**
 * Returns the row for a mark's label: its server's row, or 0 for a network command, which is labeled above all rows.
 */
const rowOf = ({ server, args }: TimelineMark): number => {
  const serverArg = args['server'];
  return server || (typeof serverArg === 'number' ? serverArg : 0);
};

/** Returns the positions of the bullets that mark a new term or a pre-vote. */
function bulletsOf({ diagram, ids, layout, base: baseTime, scale }: AnnotationsProps): readonly Point[] {
  const rowY = (server: number) =>
    ids.includes(server) ? diagramRowY(ids.indexOf(server), layout.rowHeight) : undefined;
  const preVotes = preVoteSigns(diagram.strokes, (at) => (at - baseTime) * scale, rowY);
  const terms = ids.flatMap((id, i) => {
    const pieces = diagram.lifelines.get(id) ?? [];
    return pieces.flatMap((piece, j) =>
      j > 0 && pieces[j - 1]!.term !== piece.term && piece.status !== 'down'
        ? [{ x: (piece.at - baseTime) * scale, y: diagramRowY(i, layout.rowHeight) }]
        : [],
    );
  });
  return [...preVotes, ...terms];
}

/** Prefers the event's dot in the diagram, because only the dot records which client it belongs to. */
const dotOf = ({ diagram }: AnnotationsProps, row: EventRow) =>
  diagram.dots.find(({ event }) => event === row.id) ?? row;
