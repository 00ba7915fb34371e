import { memo, useLayoutEffect, useMemo, useRef } from 'react';
import { inFlightMessageLabel } from '../../../components/text/message-labels.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { FaultShape, MessageShape } from '../../../kit/glyphs/index.ts';
import { colorTermOfMessage, termColorSlot } from '../../../kit/term-colors.ts';
import { byLabelPriority, chooseLabeledMessages } from '../../../geometry/message-priority.ts';
import { layOutQueues } from '../../../geometry/stage/message-queues.ts';
import { TOKEN_CLEARANCE_RADII } from '../../../geometry/stage/ring.ts';
import {
  routeOffsetAt,
  localRoutePath,
  flightProgress,
  type MessageRoute,
  routePath,
} from '../../../geometry/stage/routes.ts';
import { textWidth } from '../../../geometry/text-width.ts';
import { placeRestingLabels } from '../../../geometry/stage/resting-labels.ts';
import { type MessageLabelPlacement, placeMessageLabel } from '../../../geometry/stage/message-labels.ts';
import { type MessageInFlight, useStore } from '../../../store/index.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import type { StageAnimator } from '../layout/animator.ts';
import styles from './network.module.css';
import type { SnapshotNote } from '../servers/snapshot-notes.ts';
import { isClientMessage, MESSAGE_GLYPH_HALF_HEIGHT, routeBetween } from '../layout/message-routes.ts';
import { selectPausedTime } from './use-messages.ts';

const LABEL_SIZE = 13.5;

interface MessagesInFlightProps {
  readonly arrangement: Arrangement;
  readonly messages: readonly MessageInFlight[];
  /** The snapshot transfers that have a label on their link. Their messages get no label of their own. */
  readonly snapshots: readonly SnapshotNote[];
  readonly selected: number;
  /** The server whose perspective is shown, or 0 for none. Messages from other servers are dimmed. */
  readonly viewAs: number;
  /** Whether messages have glyphs. At high speeds, they are drawn as plain lines. */
  readonly showsGlyphs: boolean;
  readonly animator: StageAnimator;
}

/** Draws each message in flight as a glyph, with a solid trail behind it and a dotted line ahead. */
export const MessagesInFlight = memo(function MessagesInFlight(props: MessagesInFlightProps) {
  const { arrangement, messages, snapshots, selected, viewAs, showsGlyphs, animator } = props;
  // Phones and large clusters have no room for message labels.
  const hasRoomForLabels = !arrangement.compact && arrangement.ring.mode === 'ring';
  // With the manual clock, every message waits, so none is marked as held.
  const { manual, reducedMotion } = useStoreFields('manual', 'reducedMotion');
  const pausedTime = useStore(selectPausedTime);
  const labeledIds = useMemo(() => chooseLabeledMessages(messages), [messages]);
  const { fractions, counts, collapsedIds } = useMemo(() => {
    const parkedMessages = messages.filter(({ deliverAt }) => reducedMotion || !Number.isFinite(deliverAt));
    const list = parkedMessages.map((message) => {
      // Negative ids give each client its own queues.
      const { id, from, to, client = 0 } = message;
      return { id, from: from || -client, to: to || -client, length: routeBetween(message, arrangement)?.length ?? 0 };
    });
    return layOutQueues(list, selected);
  }, [messages, arrangement, reducedMotion, selected]);
  // While paused, place all labels together, so that none overlaps a server, a route or another label.
  const pausedLabels = useMemo(() => {
    if (Number.isNaN(pausedTime) || !showsGlyphs || !hasRoomForLabels) return null;
    const list = byLabelPriority(messages).flatMap((message) => {
      const { id, from, kind, sentAt, deliverAt } = message;
      const route = routeBetween(message, arrangement);
      // Of the messages that are collapsed into a count, only the one that shows the count takes up space.
      if (!route || (collapsedIds.has(id) && !counts.has(id))) return [];
      const routeDistance = route.length * (fractions.get(id) ?? flightProgress(sentAt, deliverAt, pausedTime));
      const width =
        collapsedIds.has(id) || hasSnapshotNote(message, snapshots)
          ? 0
          : textWidth(inFlightMessageLabel(message), LABEL_SIZE, true);
      return [{ id, group: `${from} ${kind}`, route, along: routeDistance, width }];
    });
    const { positions, ring, occupiedBoxes } = arrangement;
    return placeRestingLabels(list, {
      tokens: positions.slice(1),
      reach: ring.radius * TOKEN_CLEARANCE_RADII,
      boxes: occupiedBoxes,
    });
  }, [messages, snapshots, arrangement, showsGlyphs, hasRoomForLabels, fractions, counts, collapsedIds, pausedTime]);
  // Draw the counts last, so that they are above the other messages' lines.
  const drawOrder = [
    ...messages.filter(({ id }) => !collapsedIds.has(id)),
    ...messages.filter(({ id }) => collapsedIds.has(id)),
  ];
  return drawOrder.map((message) => {
    const { id, from } = message;
    if (!routeBetween(message, arrangement)) return null;
    const sharedProps = { arrangement, message, isDimmed: viewAs !== 0 && from !== viewAs };
    if (!showsGlyphs) return <LineView key={id} {...sharedProps} />;
    return (
      <FlightView
        key={id}
        {...sharedProps}
        collapsedCount={collapsedIds.has(id) ? (counts.get(id) ?? 0) : null}
        isLabeled={
          !collapsedIds.has(id) &&
          !hasSnapshotNote(message, snapshots) &&
          ((pausedLabels ? pausedLabels.has(id) : hasRoomForLabels && labeledIds.has(id)) ||
            (id === selected && !arrangement.compact))
        }
        pausedLabel={pausedLabels?.get(id) ?? null}
        selected={id === selected}
        manual={manual}
        reducedMotion={reducedMotion}
        parkedAt={fractions.get(id) ?? null}
        animator={animator}
      />
    );
  });
});

const hasSnapshotNote = ({ kind, from, to }: MessageInFlight, snapshots: readonly SnapshotNote[]): boolean =>
  kind === 'snapshot' && snapshots.some((note) => note.from === from && note.to === to);

const colorSlotOf = (message: MessageInFlight) =>
  isClientMessage(message) ? undefined : termColorSlot(colorTermOfMessage(message.kind, message.term));

interface RouteProps {
  readonly arrangement: Arrangement;
  readonly message: MessageInFlight;
  readonly isDimmed: boolean;
}

function useRoute({ arrangement, message: { from, to, fate, duplicate, client } }: RouteProps): MessageRoute {
  return useMemo(
    () => routeBetween({ from, to, fate, duplicate, client }, arrangement)!,
    [arrangement, from, to, fate, duplicate, client],
  );
}

/** Draws only a message's route. At high speeds, a moving glyph would be gone before anyone could see it. */
const LineView = memo(function LineView(props: RouteProps) {
  const { message, isDimmed } = props;
  const route = useRoute(props);
  return (
    <g
      className={styles.flight}
      data-kind={message.kind}
      data-term={colorSlotOf(message)}
      data-unknown={isDimmed || undefined}
    >
      <path className={styles.behind} d={routePath(route)} />
    </g>
  );
});

interface FlightProps extends RouteProps {
  /** Null if the message has a glyph. Otherwise, the count to show, or 0 if another message shows the count. */
  readonly collapsedCount: number | null;
  readonly isLabeled: boolean;
  /** The label's placement while paused. */
  readonly pausedLabel: MessageLabelPlacement | null;
  readonly selected: boolean;
  readonly manual: boolean;
  readonly reducedMotion: boolean;
  /** The fraction of the route at which the message is parked, or null if it moves. */
  readonly parkedAt: number | null;
  readonly animator: StageAnimator;
}

const FlightView = memo(function FlightView(props: FlightProps) {
  const {
    arrangement,
    message,
    isDimmed,
    collapsedCount,
    isLabeled,
    pausedLabel,
    selected,
    manual,
    reducedMotion,
    parkedAt,
    animator,
  } = props;
  // `count` is the number of entries in an AppendEntries request, or the index that a successful reply acknowledges.
  const { id, kind, term, sentAt, deliverAt, count, fate } = message;
  const isFolded = collapsedCount !== null;
  const route = useRoute(props);
  const text = isLabeled ? inFlightMessageLabel(message) : '';
  const width = useMemo(() => textWidth(text, LABEL_SIZE, true), [text]);
  const labelPlacement = useMemo(() => {
    if (text === '' || pausedLabel) return pausedLabel;
    const { positions, ring, occupiedBoxes } = arrangement;
    // The clearance also keeps labels off a candidate's timer ring and term.
    const placement = placeMessageLabel(
      route,
      width,
      positions.slice(1),
      ring.radius * TOKEN_CLEARANCE_RADII,
      occupiedBoxes,
    );
    // If the label would overlap other text, show it only when the message is selected.
    return placement.isFree || selected ? placement : null;
  }, [text, width, pausedLabel, route, arrangement, selected]);

  const root = useRef<SVGGElement>(null);
  const trail = useRef<SVGGElement>(null);
  const glyph = useRef<SVGGElement>(null);
  const label = useRef<SVGGElement>(null);
  useLayoutEffect(() => {
    animator.fly(
      id,
      { route, sentAt, deliverAt, parkedAt, labelPlacement, width },
      { root: root.current!, trail: trail.current!, glyph: glyph.current!, label: label.current },
    );
    return () => animator.land(id);
  }, [animator, id, route, sentAt, deliverAt, parkedAt, labelPlacement, width]);

  // The unit shape that the animator stretches into the trail. Any part of a curved route is an affine image of y = x².
  const unitTrailPath = route.bow ? 'M0,0Q0.5,0 1,1' : 'M0,0H1';
  const uprightTransform = `rotate(${(-route.angle * 180) / Math.PI})`;
  return (
    <g
      ref={root}
      className={styles.flight}
      data-kind={kind}
      data-term={colorSlotOf(message)}
      data-unknown={isDimmed || undefined}
    >
      {!isFolded && <path className={reducedMotion ? styles.behind : styles.ahead} d={localRoutePath(route)} />}
      <g ref={trail}>
        {!isFolded && <path className={styles.under} d={unitTrailPath} />}
        {!isFolded && <path className={styles.behind} d={unitTrailPath} />}
      </g>
      {reducedMotion && !isFolded && <path className={styles.arrow} d="M0,0l-9,5.5v-11Z" transform={tipOf(route)} />}
      <g ref={glyph}>
        <g transform={uprightTransform}>
          {selected && <circle className={styles.selection} r={MESSAGE_GLYPH_HALF_HEIGHT * 2} />}
          {!isFolded && (
            <MessageShape
              kind={kind}
              term={term}
              count={count}
              unit={MESSAGE_GLYPH_HALF_HEIGHT}
              direction={route.angle}
            />
          )}
          {isFolded && collapsedCount > 0 && <CountBadge count={collapsedCount} />}
          {!isFolded && fate === 'held' && !manual && <HeldIcon />}
        </g>
      </g>
      {labelPlacement && (
        <g ref={label}>
          <text
            className={styles.label}
            transform={uprightTransform}
            x={labelPlacement.x}
            y={labelPlacement.y}
            textAnchor={labelPlacement.anchor}
          >
            {text}
          </text>
        </g>
      )}
    </g>
  );
});

/** Returns the transform for an arrowhead at the end of a route, in the route's own coordinates. */
function tipOf(route: MessageRoute): string {
  const offset = routeOffsetAt(route, route.length);
  const degrees = (Math.atan(offset - routeOffsetAt(route, route.length - 1)) * 180) / Math.PI;
  return `translate(${route.length} ${offset}) rotate(${degrees})`;
}

function HeldIcon() {
  return (
    <g transform={`translate(0 ${-MESSAGE_GLYPH_HALF_HEIGHT * 2.1})`}>
      <circle className={styles.plate} r="8" />
      <FaultShape kind="pause" unit={6} />
    </g>
  );
}

/** A badge with the number of additional messages that are waiting. */
function CountBadge({ count }: { readonly count: number }) {
  return (
    <>
      <rect
        className={styles.count}
        x={-MESSAGE_GLYPH_HALF_HEIGHT - 3}
        y={-MESSAGE_GLYPH_HALF_HEIGHT}
        width={2 * MESSAGE_GLYPH_HALF_HEIGHT + 6}
        height={2 * MESSAGE_GLYPH_HALF_HEIGHT}
        rx={MESSAGE_GLYPH_HALF_HEIGHT}
      />
      <text className={styles.number} y="4.6" textAnchor="middle">
        +{count}
      </text>
    </>
  );
}
