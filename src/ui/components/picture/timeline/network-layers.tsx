/** Draws what happens between the rows: partitions, faulty links and messages. */
import type { LinkFaults, TimedMessage } from '../../../../workers/simulation/scene/timeline-types.ts';
import { lineWidth, wrapText } from '../../../geometry/picture/text.ts';
import { spotsAlong } from '../../../geometry/picture/timeline/labels.ts';
import { partitionBorders, type TimelinePlot } from './plot.ts';
import { type Box, boxAround, insetBox, type Point, pointBetween } from '../../../geometry/plane.ts';
import { colorTermOfMessage } from '../../../kit/term-colors.ts';
import { Arrow, lineOfMessage, strokeOf } from '../parts/Arrow.tsx';
import { describeMessage, messageLines, messageToken } from '../parts/message-text.ts';
import { PictureText } from '../parts/PictureText.tsx';
import { Target } from '../parts/Target.tsx';
import { TermColor } from '../parts/TermColor.tsx';
import { toneOfMessage } from '../parts/tones.ts';
import { VerdictMark } from '../parts/VerdictMark.tsx';
import { type Layer, singleLines, type TimelineLabel } from './layer.ts';
import { linkFaultLabels } from './text.ts';
import styles from './timeline.module.css';

const BAND_HEIGHT = 14;
const MIN_PITCH_FOR_LABEL = 54;
const SIZE = 22;

/** The band is closer to the row above it, because the row below has its labels on that side. */
const bandY = ({ serverYs, serverPitch }: TimelinePlot, row: number): number =>
  serverYs[row]! + Math.min(serverPitch / 2, Math.max(44, 0.4 * serverPitch));

/** A hatched band lies between the rows that a partition separates. Other faults get a band above all rows. */
export function linkFaultLayers(plot: TimelinePlot, faults: LinkFaults): readonly Layer[] {
  if (plot.serverIds.length === 0) return [];
  const borders = partitionBorders(faults, plot.serverIds);
  const ys = borders.length > 0 ? borders.map((row) => bandY(plot, row)) : [plot.linkLaneY];
  const left = plot.x(faults.from);
  const right = Math.max(left + BAND_HEIGHT, plot.x(faults.until));
  const texts = borders.length > 0 ? ['Partition'] : linkFaultLabels(faults);
  const hasRoom = borders.length === 0 || plot.serverPitch >= MIN_PITCH_FOR_LABEL;
  const text = texts.find((candidate) => hasRoom && lineWidth(candidate, SIZE, true) + 44 <= right - left);
  const gap = { left: left + 22, right: left + 22 + (text ? lineWidth(text, SIZE, true) + 12 : 0) };
  const pieces = text
    ? [
        { left, right: gap.left },
        { left: gap.right, right },
      ]
    : [{ left, right }];
  // A band that is too short for its label has it at one end.
  const labelsBeside = (y: number): readonly TimelineLabel[] => [
    {
      texts: singleLines(texts),
      spots: [
        { x: right + 8, y, anchor: 'start', verticalAnchor: 'middle' },
        { x: left - 8, y, anchor: 'end', verticalAnchor: 'middle' },
      ],
      size: SIZE,
      isBold: true,
      tone: 'danger',
    },
  ];
  return ys.map((y) => ({
    labels: text ? [] : labelsBeside(y),
    boxes: [
      { left: left - 2, right: right + 2, top: y - BAND_HEIGHT / 2, bottom: y + BAND_HEIGHT / 2 },
      ...(text ? [{ ...gap, top: y - 14, bottom: y + 14 }] : []),
    ],
    shapes: (
      <g data-draws={faults.cuts.length > 0 ? 'partition' : undefined}>
        {text && (
          <rect className={styles.labelBackground} x={gap.left} y={y - 13} width={gap.right - gap.left} height={26} />
        )}
        {pieces.map((piece) => (
          <rect
            key={piece.left}
            className={styles.band}
            x={piece.left}
            y={y - BAND_HEIGHT / 2}
            width={piece.right - piece.left}
            height={BAND_HEIGHT}
          />
        ))}
        {text && (
          <PictureText
            x={(gap.left + gap.right) / 2}
            y={y}
            text={text}
            size={SIZE}
            anchor="middle"
            isBold
            tone="danger"
          />
        )}
      </g>
    ),
  }));
}

interface MessageArrow {
  readonly message: TimedMessage;
  readonly from: Point;
  readonly to: Point;
}

/** A message in flight points this far past the current time. */
const IN_FLIGHT_WIDTH = 36;
/** Equal labels are repeated only if their arrows are at least this far apart. */
const REPEAT_DISTANCE = 320;
/** The cross of a blocked message stays this far from the middle of the band, which may have its label there. */
const CROSS_CLEARANCE = 22;
const WRAP_WIDTH = 220;

/** An arrow ends at the edge of any of the `obstacles` that lies on its row. */
export function messageLayer(plot: TimelinePlot, obstacles: readonly Box[]): Layer {
  const arrows = plot.timeline.messages.flatMap((message) => arrowOf(plot, message, obstacles) ?? []);
  const isDense = arrows.length > 16;
  return {
    lines: arrows.map(({ from, to }) => [from, to]),
    boxes: arrows.map(({ to }) => boxAround(to, { width: 22, height: 22 })),
    labels: groupArrows(arrows).map((group) => labelOf(plot, group)),
    shapes: arrows.map(({ message, from, to }) => {
      const isLost = message.status === 'lost';
      const box = { left: from.x, right: to.x, top: Math.min(from.y, to.y), bottom: Math.max(from.y, to.y) };
      return (
        <Target
          key={message.id}
          target={{ kind: 'message', message: message.id }}
          label={describeMessage(message)}
          box={insetBox(box, -6)}
        >
          <TermColor term={colorTermOfMessage(message.kind, message.term)}>
            <g data-draws={messageToken(message)}>
              {isLost ? (
                <path
                  className={styles.lostMessage}
                  d={`M${from.x},${from.y}L${to.x},${to.y}`}
                  {...strokeOf(lineOfMessage(message), 2.5)}
                />
              ) : (
                <Arrow
                  from={from}
                  to={to}
                  tone={toneOfMessage(message)}
                  thickness={isDense ? 2 : 3.5}
                  line={lineOfMessage(message)}
                />
              )}
              {isLost && <VerdictMark kind="cross" {...to} size={isDense ? 18 : 24} />}
            </g>
          </TermColor>
        </Target>
      );
    }),
  };
}

/** Returns the lane of the operation that a message begins or ends, and otherwise its client's first lane. */
function laneOf({ clientLanes }: TimelinePlot, { client, sent, ended }: TimedMessage): number {
  const lane = clientLanes.findIndex(({ operations }) =>
    operations.some(
      (operation) =>
        operation.client === client && (operation.requested.event === sent.event || operation.event === ended?.event),
    ),
  );
  return lane >= 0 ? lane : clientLanes.findIndex((other) => other.client === client);
}

function arrowOf(plot: TimelinePlot, message: TimedMessage, obstacles: readonly Box[]): MessageArrow | null {
  const { serverYs, serverIds, clientYs, timeline, x } = plot;
  // The id 0 stands for a client.
  const [fromY, toY] = [message.from, message.to].map((id) =>
    id === 0 ? clientYs[laneOf(plot, message)] : serverYs[serverIds.indexOf(id)],
  );
  if (fromY === undefined || toY === undefined) return null;
  const direction = Math.sign(toY - fromY);
  const edgeOf = (pointX: number, y: number, side: number): Point => {
    const covering = obstacles.filter(
      (box) => box.left - 4 <= pointX && pointX <= box.right + 4 && box.top < y && y < box.bottom,
    );
    return { x: pointX, y: y + side * Math.max(3, ...covering.map(({ bottom }) => bottom - y)) };
  };
  const from = edgeOf(x(message.sent), fromY, direction);
  const to = edgeOf(message.ended ? x(message.ended) : x(timeline.now) + IN_FLIGHT_WIDTH, toY, -direction);
  if (message.status !== 'lost') return { message, from, to };
  const bandYs = timeline.linkFaults
    .filter(
      (faults) => faults.until.event > message.sent.event && faults.from.event <= (message.ended ?? timeline.now).event,
    )
    .flatMap((faults) => partitionBorders(faults, serverIds).map((row) => bandY(plot, row)));
  const shares = bandYs
    .map((y) => (y - direction * CROSS_CLEARANCE - from.y) / (to.y - from.y))
    .filter((share) => share > -0.2 && share < 1);
  // The cross stays clear of the rows in between, where it would look like an arrival.
  const gapShare = Math.min(0.5, (0.45 * plot.serverPitch) / Math.abs(to.y - from.y));
  const lossShare = message.lossReason === 'down' ? 0.85 : message.to === 0 ? gapShare : 1 - gapShare;
  const isBlocked = message.lossReason === 'cut' && message.client === undefined && shares.length > 0;
  return {
    message,
    from,
    to: pointBetween(from, to, isBlocked ? Math.max(0.1, Math.min(...shares)) : lossShare),
  };
}

const linesOf = (message: TimedMessage): readonly string[] => {
  const [name, ...fields] = messageLines(message);
  return [message.status === 'lost' && message.client !== undefined ? `${name} (lost)` : name!, ...fields];
};

/** Groups the arrows that share a label, such as those of a broadcast. Heartbeats and their replies are labeled once. */
function groupArrows(arrows: readonly MessageArrow[]): readonly (readonly MessageArrow[])[] {
  const groups: MessageArrow[][] = [];
  for (const arrow of arrows) {
    const { kind, term, client } = arrow.message;
    const group = groups.findLast(([first]) => {
      const isNear = arrow.from.x - first!.from.x < REPEAT_DISTANCE || kind === 'heartbeat' || kind === 'stored';
      const isSame = first!.message.term === term && first!.message.client === client;
      return isNear && isSame && linesOf(first!.message).join() === linesOf(arrow.message).join();
    });
    if (group) group.push(arrow);
    else groups.push([arrow]);
  }
  return groups;
}

function labelOf({ serverPitch }: TimelinePlot, group: readonly MessageArrow[]): TimelineLabel {
  const { message } = group[0]!;
  const lines = linesOf(message);
  return {
    texts: [
      lines,
      [lines.join(', ')],
      lines.flatMap((line) => wrapText(line, WRAP_WIDTH, SIZE, true)),
      lines.slice(0, 1),
    ],
    // A response is labeled near its client, where there are fewer other messages.
    spots: group
      .slice(0, 8)
      .flatMap(({ from, to }) =>
        message.kind === 'clientAnswer' ? spotsAlong(to, from, serverPitch) : spotsAlong(from, to, serverPitch),
      ),
    size: SIZE,
    isBold: true,
    tone: toneOfMessage(message),
    term: colorTermOfMessage(message.kind, message.term),
  };
}
