import { sort } from 'd3';
import { memo, useLayoutEffect, useMemo, useRef } from 'react';
import { inFlightMessageLabel } from '../../../components/text/message-labels.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { FaultShape, MessageShape } from '../../../kit/glyphs/index.ts';
import { colorTermOfMessage, termColorSlot } from '../../../kit/term-colors.ts';
import { byLabelPriority, chooseLabeledMessages, labelGroupOf } from '../../../geometry/message-priority.ts';
import { layOutQueues } from '../../../geometry/stage/message-queues.ts';
import { SERVER_CLEARANCE_RADII } from '../../../geometry/stage/ring.ts';
import {
  routeOffsetAt,
  localRoutePath,
  routeProgress,
  type MessageRoute,
  routePath,
} from '../../../geometry/stage/routes.ts';
import { textWidth } from '../../../geometry/text-width.ts';
import { placeStationaryLabels } from '../../../geometry/stage/resting-labels.ts';
import { type MessageLabelPlacement, placeMessageLabel } from '../../../geometry/stage/message-labels.ts';
import { type MessageInFlight, useStore } from '../../../store/index.ts';
import type { StageLayout } from '../layout/arrangement.ts';
import type { StageAnimator } from '../layout/animator.ts';
import styles from './network.module.css';
import type { SnapshotLabel } from '../servers/snapshot-notes.ts';
import { isClientMessage, MESSAGE_GLYPH_HALF_HEIGHT, routeBetween } from '../layout/message-routes.ts';
import { selectPausedTime } from './use-messages.ts';

export const MESSAGE_LABEL_SIZE = 13;
export const SELECTION_RING_RADIUS = 20;

interface MessagesInFlightProps {
  readonly stageLayout: StageLayout;
  readonly messages: readonly MessageInFlight[];
  /** The snapshot transfers that have a label on their link. Their messages get no label of their own. */
  readonly snapshotLabels: readonly SnapshotLabel[];
  readonly selectedMessageId: number;
  /** The server whose perspective is shown, or 0 for none. Messages from other servers are dimmed. */
  readonly viewAs: number;
  /** Whether messages have glyphs. At high speeds, they are drawn as plain lines. */
  readonly showsGlyphs: boolean;
  readonly animator: StageAnimator;
}

/** Draws each message in flight as a glyph, with a solid trail behind it and a dotted line ahead. */
export const MessagesInFlight = memo(function MessagesInFlight(props: MessagesInFlightProps) {
  const { stageLayout, messages, snapshotLabels, selectedMessageId, viewAs, showsGlyphs, animator } = props;
  // Phones and large clusters have no room for message labels.
  const hasRoomForLabels = !stageLayout.compact && stageLayout.ring.mode === 'ring';
  // With the manual clock, every message waits, so none is marked as held.
  const { isManualClock, reducedMotion } = useStoreFields('isManualClock', 'reducedMotion');
  const pausedTime = useStore(selectPausedTime);
  const labeledIds = useMemo(() => chooseLabeledMessages(messages), [messages]);
  const { routeFractions, collapsedCounts, collapsedIds } = useMemo(() => {
    const parkedMessages = messages.filter(({ deliverAt }) => reducedMotion || !Number.isFinite(deliverAt));
    const list = parkedMessages.map((message) => {
      // Negative ids give each client its own queues.
      const { id, from, to, client = 0 } = message;
      return {
        id,
        from: from || -client,
        to: to || -client,
        routeLength: routeBetween(message, stageLayout)?.length ?? 0,
      };
    });
    return layOutQueues(list, selectedMessageId);
  }, [messages, stageLayout, reducedMotion, selectedMessageId]);
  // While paused, place all labels together, so that none overlaps a server, a route or another label.
  const pausedLabels = useMemo(() => {
    if (Number.isNaN(pausedTime) || !showsGlyphs || !hasRoomForLabels) return null;
    const selectedFirst = sort(byLabelPriority(messages), ({ id }) => id !== selectedMessageId);
    const list = selectedFirst.flatMap((message) => {
      const { id, sentAt, deliverAt } = message;
      const route = routeBetween(message, stageLayout);
      // Of the messages that are collapsed into a count, only the one that shows the count takes up space.
      if (!route || (collapsedIds.has(id) && !collapsedCounts.has(id))) return [];
      const routeDistance = route.length * (routeFractions.get(id) ?? routeProgress(sentAt, deliverAt, pausedTime));
      const labelWidth =
        collapsedIds.has(id) || hasSnapshotLabel(message, snapshotLabels)
          ? 0
          : textWidth(inFlightMessageLabel(message), MESSAGE_LABEL_SIZE, true);
      return [{ id, group: labelGroupOf(message), route, routeDistance, labelWidth }];
    });
    const { positions, ring, occupiedBoxes, frame } = stageLayout;
    return placeStationaryLabels(list, {
      serverPositions: positions.slice(1),
      serverClearanceRadius: ring.serverRadius * SERVER_CLEARANCE_RADII,
      occupiedBoxes,
      frame,
    });
  }, [
    messages,
    snapshotLabels,
    stageLayout,
    showsGlyphs,
    hasRoomForLabels,
    routeFractions,
    collapsedCounts,
    collapsedIds,
    pausedTime,
    selectedMessageId,
  ]);
  // Draw the counts last, so that they are above the other messages' lines.
  const drawOrder = [
    ...messages.filter(({ id }) => !collapsedIds.has(id)),
    ...messages.filter(({ id }) => collapsedIds.has(id)),
  ];
  return drawOrder.map((message) => {
    const { id, from } = message;
    if (!routeBetween(message, stageLayout)) return null;
    const sharedProps = { stageLayout, message, isDimmed: viewAs !== 0 && from !== viewAs };
    if (!showsGlyphs) return <MessageLine key={id} {...sharedProps} />;
    return (
      <MovingMessage
        key={id}
        {...sharedProps}
        collapsedCount={collapsedIds.has(id) ? (collapsedCounts.get(id) ?? 0) : null}
        isLabeled={
          !collapsedIds.has(id) &&
          !hasSnapshotLabel(message, snapshotLabels) &&
          (pausedLabels ? pausedLabels.has(id) : hasRoomForLabels && (labeledIds.has(id) || id === selectedMessageId))
        }
        pausedLabel={pausedLabels?.get(id) ?? null}
        isSelected={id === selectedMessageId}
        manual={isManualClock}
        reducedMotion={reducedMotion}
        fixedFraction={routeFractions.get(id) ?? null}
        animator={animator}
      />
    );
  });
});

const hasSnapshotLabel = ({ kind, from, to }: MessageInFlight, snapshots: readonly SnapshotLabel[]): boolean =>
  kind === 'snapshot' && snapshots.some((note) => note.from === from && note.to === to);

/** A reply's line is dashed. The kinds 'stored', 'mismatch', 'oldTerm' and 'snapshotPart' answer a leader. */
const isReply = ({ kind }: MessageInFlight): boolean =>
  /Granted|Refused|stored|mismatch|oldTerm|snapshotPart|clientAnswer/.test(kind);

const colorSlotOf = (message: MessageInFlight) =>
  isClientMessage(message) ? undefined : termColorSlot(colorTermOfMessage(message.kind, message.term));

interface RouteProps {
  readonly stageLayout: StageLayout;
  readonly message: MessageInFlight;
  readonly isDimmed: boolean;
}

function useRoute({ stageLayout, message: { from, to, fate, duplicate, client } }: RouteProps): MessageRoute {
  return useMemo(
    () => routeBetween({ from, to, fate, duplicate, client }, stageLayout)!,
    [stageLayout, from, to, fate, duplicate, client],
  );
}

/** Draws only a message's route. At high speeds, a moving glyph would be gone before anyone could see it. */
const MessageLine = memo(function LineView(props: RouteProps) {
  const { message, isDimmed } = props;
  const route = useRoute(props);
  return (
    <g
      className={styles.flight}
      data-kind={message.kind}
      data-reply={isReply(message) || undefined}
      data-term={colorSlotOf(message)}
      data-unknown={isDimmed || undefined}
    >
      <path className={styles.behind} d={routePath(route)} />
    </g>
  );
});

interface MovingMessageProps extends RouteProps {
  /** Null if the message has a glyph. Otherwise, the count to show, or 0 if another message shows the count. */
  readonly collapsedCount: number | null;
  readonly isLabeled: boolean;
  /** The label's placement while paused. */
  readonly pausedLabel: MessageLabelPlacement | null;
  readonly isSelected: boolean;
  readonly manual: boolean;
  readonly reducedMotion: boolean;
  /** The fraction of the route at which the message is parked, or null if it moves. */
  readonly fixedFraction: number | null;
  readonly animator: StageAnimator;
}

const MovingMessage = memo(function FlightView(props: MovingMessageProps) {
  const {
    stageLayout,
    message,
    isDimmed,
    collapsedCount,
    isLabeled,
    pausedLabel,
    isSelected,
    manual,
    reducedMotion,
    fixedFraction,
    animator,
  } = props;
  // `count` is the number of entries in an AppendEntries request, or the index that a successful reply acknowledges.
  const { id, kind, term, sentAt, deliverAt, count, fate } = message;
  const isCollapsed = collapsedCount !== null;
  const route = useRoute(props);
  const text = isLabeled ? inFlightMessageLabel(message) : '';
  const labelWidth = useMemo(() => textWidth(text, MESSAGE_LABEL_SIZE, true), [text]);
  const labelPlacement = useMemo(() => {
    if (text === '' || pausedLabel) return pausedLabel;
    const { positions, ring, occupiedBoxes } = stageLayout;
    // The clearance also keeps labels off a candidate's timer ring and term.
    const placement = placeMessageLabel(
      route,
      labelWidth,
      positions.slice(1),
      ring.serverRadius * SERVER_CLEARANCE_RADII,
      occupiedBoxes,
    );
    // If the label would overlap other text, show it only when the message is selected.
    return placement.isFree || isSelected ? placement : null;
  }, [text, labelWidth, pausedLabel, route, stageLayout, isSelected]);

  const root = useRef<SVGGElement>(null);
  const trail = useRef<SVGGElement>(null);
  const glyph = useRef<SVGGElement>(null);
  const label = useRef<SVGGElement>(null);
  useLayoutEffect(() => {
    animator.addMessage(
      id,
      { route, sentAt, deliverAt, fixedFraction, labelPlacement, labelWidth },
      { root: root.current!, trail: trail.current!, glyph: glyph.current!, label: label.current },
    );
    return () => animator.removeMessage(id);
  }, [animator, id, route, sentAt, deliverAt, fixedFraction, labelPlacement, labelWidth]);

  // The unit shape that the animator stretches into the trail. Any part of a curved route is an affine image of y = x².
  const unitTrailPath = route.curve ? 'M0,0Q0.5,0 1,1' : 'M0,0H1';
  const uprightTransform = `rotate(${(-route.angle * 180) / Math.PI})`;
  return (
    <g
      ref={root}
      className={styles.flight}
      data-kind={kind}
      data-reply={isReply(message) || undefined}
      data-term={colorSlotOf(message)}
      data-unknown={isDimmed || undefined}
    >
      {!isCollapsed && <path className={reducedMotion ? styles.behind : styles.ahead} d={localRoutePath(route)} />}
      <g ref={trail}>
        {!isCollapsed && <path className={styles.under} d={unitTrailPath} />}
        {!isCollapsed && <path className={styles.behind} d={unitTrailPath} />}
      </g>
      {reducedMotion && !isCollapsed && <path className={styles.arrow} d="M0,0l-9,5.5v-11Z" transform={tipOf(route)} />}
      <g ref={glyph}>
        <g transform={uprightTransform}>
          {isSelected && <circle className={styles.selection} r={SELECTION_RING_RADIUS} />}
          {!isCollapsed && (
            <MessageShape
              kind={kind}
              term={term}
              entryCount={count}
              unit={MESSAGE_GLYPH_HALF_HEIGHT}
              direction={route.angle}
            />
          )}
          {isCollapsed && collapsedCount > 0 && <CountBadge count={collapsedCount} />}
          {!isCollapsed && fate === 'held' && !manual && <HeldIcon />}
        </g>
      </g>
      {labelPlacement && (
        <g ref={label}>
          <text
            className={styles.label}
            data-selected={isSelected ? '' : undefined}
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
