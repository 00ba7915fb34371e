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
  readonly told: readonly PlacedStroke[];
  readonly others: readonly PlacedStroke[];
  /** Times at the edges. */
  readonly seenFrom: Micros;
  readonly seenTo: Micros;
}

/** More glyphs than this are a heap. */
const MOST_GLYPHS = 40;

/** What is read: glyphs in the middle of messages, words beside them and beside events, the ring of the selection. */
export const Annotations = memo(function Annotations(props: AnnotationsProps) {
  const { story, ids, layout, compact } = props;
  const size = compact ? 13 : 15;
  const { glyphs, ignored, texts, taken } = useMemo(() => arrange(props, size), [props, size]);
  const event = story?.event;
  const ring =
    event && (ids.includes(event.server) || isClients(event)) ? diagramPointOf(props, dotOf(props, event)) : null;
  return (
    <g>
      <LifelineCommitFlags {...props} taken={taken} />
      <IgnoredRequestMarks at={ignored} radius={layout.bullet * 0.45} />
      {glyphs.map(({ placed, at, angle }) => (
        <g key={placed.stroke.id} transform={`translate(${at.x} ${at.y})`}>
          <MessageShape
            kind={placed.stroke.kind}
            term={placed.stroke.term}
            count={placed.stroke.count}
            unit={layout.unit}
            direction={angle}
          />
        </g>
      ))}
      {ring && <circle className={styles.ring} cx={ring.x} cy={ring.y} r={layout.bullet * 1.65} />}
      {texts.map(({ key, text, spot, strong }) => (
        <text
          key={key}
          className={styles.words}
          data-strong={strong || undefined}
          x={spot.x}
          y={spot.y}
          fontSize={size}
          textAnchor={spot.anchor}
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
  readonly spot: LabelPosition;
  readonly strong: boolean;
}

/** The story comes first, then what happened, then messages by how much they tell. */
function arrange(props: AnnotationsProps, size: number) {
  const { told, others, story, ids, layout, base, scale, seenFrom, seenTo, at, viewAs, compact, bare, firstWrite } =
    props;
  const { unit, bullet, row } = layout;
  const now = (at - base) * scale;
  const frame: Box = {
    left: (seenFrom - base) * scale + 4,
    right: (seenTo - base) * scale - 4,
    top: -26,
    bottom: row * ids.length + 20,
  };
  const clientY = clientLineY(layout, ids.length);
  const inView = ({ a, b }: PlacedStroke) => b.x > frame.left && a.x < frame.right;
  const where = (server: number, time: Micros): Point => ({
    x: (time - base) * scale,
    y: ids.includes(server) ? diagramRowY(ids.indexOf(server), row) : -14,
  });
  const taken: Box[] = bulletsOf(props).map((point) => boxAround(point, bullet));
  const silent = [...told, ...others].filter((one) => one.stroke.ignored && inView(one) && one.b.x <= now);
  const ignored = silent.map(({ b }) => b);
  taken.push(...ignored.map((point) => boxAround(point, bullet * 0.45)));

  const walls: Box[] = ids.map((_, i) => ({
    ...boxAround({ x: 0, y: diagramRowY(i, row) }, 4),
    left: -Infinity,
    right: now,
  }));
  if (firstWrite !== null) walls.push({ ...frame, top: clientY - 4, bottom: clientY + 22 });
  if (layout.clients.length > 0) walls.push({ ...frame, top: row * ids.length, bottom: layout.height });
  // Terms at the left edge, and where the now-line says what is dotted.
  for (let i = 0; i < ids.length; i++) taken.push(boxAround({ x: frame.left + 17, y: diagramRowY(i, row) }, bullet));
  for (const { y } of props.bands)
    taken.push({ left: frame.left, right: frame.left + 190, top: y - 24, bottom: y - 4 });

  if (!compact) taken.push({ left: now + 10, right: now + 210, top: -6, bottom: 36 });

  const level = { rise: layout.leader / 2, slope: 0 as const };
  const rows = story
    ? [...story.events.values()].sort((a, b) => Number(b === story.event) - Number(a === story.event))
    : [];
  const events = rows
    .filter((one) => one.at >= seenFrom && one.at <= seenTo)
    .map((one) => ({
      key: `event ${one.id}`,
      strong: one.id === story?.event?.id,
      text: plainText(sentenceOf(one).headline),
      at: isClients(one) ? diagramPointOf(props, dotOf(props, one)) : where(one.server, one.at),
      reach: one.id === story?.event?.id ? bullet * 1.8 : bullet,
      ...level,
    }));
  const gaps = transferGaps(props.diagram.marks, (server) => props.diagram.lives.get(server) ?? []);
  const named = new Set(rows.map(({ id }) => id));
  const happened = props.diagram.marks
    .filter((mark) => mark.at >= seenFrom && mark.at <= Math.min(seenTo, at) && !named.has(mark.event))
    // What the client writes stands on its own row.
    .filter((mark) => mark.kind !== 'client' && !isChoice(mark) && (viewAs === 0 || rowOf(mark) === viewAs))
    .map((mark) => ({
      key: `mark ${mark.event} ${mark.kind}`,
      strong: false,
      text: markLabel(mark, gaps.get(mark.event)),
      at: where(rowOf(mark), mark.at),
      reach: bullet,
      ...level,
    }));
  if (story?.event && !isClients(story.event))
    taken.push(boxAround(where(story.event.server, story.event.at), bullet * 1.7));

  const texts: Text[] = [];
  const say = (things: readonly (LabelRequest & { readonly key: string; readonly strong: boolean })[]) =>
    placeDiagramLabels(things, { size, taken, walls, frame }).forEach((spot, i) => {
      const { key, text, strong } = things[i]!;
      if (spot && text !== '') texts.push({ key, text, spot, strong });
    });
  const nearest = (a: PlacedStroke, b: PlacedStroke) =>
    labelPriorityOf(a.stroke) - labelPriorityOf(b.stroke) || Math.abs(a.b.x - now) - Math.abs(b.b.x - now);
  const rest = others.filter(
    (one) => one.look !== 'lost' && inView(one) && !(story && isHeartbeatTraffic(one.stroke.kind)),
  );
  const few = rest.length <= MOST_GLYPHS ? rest : rest.filter(({ stroke }) => !isHeartbeatTraffic(stroke.kind));

  const first = placeGlyphs([...told].filter(inView).sort(nearest), now, unit, taken);
  say(events);
  say(labelsOf(first, unit));
  if (!bare) {
    say(happened);
    say(
      silent.map(({ stroke, b }) => ({
        key: `ignored ${stroke.id}`,
        text: spaceTimeText.noAnswer,
        at: b,
        reach: 6,
        strong: false,
        ...level,
      })),
    );
  }
  const second = placeGlyphs([...few].sort(nearest).slice(0, MOST_GLYPHS), now, unit, taken);
  if (!bare) say(labelsOf(second, unit));
  return { glyphs: [...second, ...first], ignored, texts, taken };
}

/** Routine is named once a round, whatever else as often as there is room. */
function labelsOf(glyphs: readonly PlacedGlyph[], unit: number) {
  const said = new Set<string>();
  return glyphs.flatMap(({ placed: { stroke, a, b }, at, isNow }) => {
    const round = `${stroke.kind} ${stroke.from} ${stroke.sentAt}`;
    if (isHeartbeatTraffic(stroke.kind) && said.has(round)) return [];
    said.add(round);
    const slope = b.y > a.y ? (1 as const) : (-1 as const);
    return [
      {
        key: `stroke ${stroke.id}`,
        text: messageLabel(stroke.kind, stroke.count),
        at,
        reach: unit * 1.4,
        slope,
        ahead: isNow,
        strong: false,
      },
    ];
  });
}

/** Not about the network, which is no more at a server. */
const isClients = ({ server, happenings }: EventRow): boolean =>
  server === CLIENT_ROW_ID && happenings.some(({ what }) => what.startsWith('client'));

/** What the reader chose of what could happen next is told by what happened. */
const isChoice = ({ name, args }: TimelineMark): boolean => 'message' in args || name === 'completeWrite';

/** A command about a server is told at its row, one about the network above all. */
const rowOf = ({ server, args }: TimelineMark): number => {
  const named = args['server'];
  return server || (typeof named === 'number' ? named : 0);
};

/** Where bullets stand: a new term begins there, or somebody asks first. */
function bulletsOf({ diagram, ids, layout, base, scale }: AnnotationsProps): readonly Point[] {
  const rowY = (server: number) => (ids.includes(server) ? diagramRowY(ids.indexOf(server), layout.row) : undefined);
  const asks = preVoteSigns(diagram.strokes, (at) => (at - base) * scale, rowY);
  const terms = ids.flatMap((id, i) => {
    const life = diagram.lives.get(id) ?? [];
    return life.flatMap((piece, j) =>
      j > 0 && life[j - 1]!.term !== piece.term && piece.status !== 'down'
        ? [{ x: (piece.at - base) * scale, y: diagramRowY(i, layout.row) }]
        : [],
    );
  });
  return [...asks, ...terms];
}

/** The dot of an event knows at which client it happened. */
const dotOf = ({ diagram }: AnnotationsProps, row: EventRow) =>
  diagram.dots.find(({ event }) => event === row.id) ?? row;
