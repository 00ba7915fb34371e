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
  /** What is said beside the link is not said again beside the glyph. */
  readonly snapshots: readonly SnapshotNote[];
  readonly selected: number;
  /** Whose eyes we look through: it knows of what it has sent; 0 = nobody's. */
  readonly viewAs: number;
  /** Above 20x: lines alone. */
  readonly glyphs: boolean;
  readonly movers: StageAnimator;
}

/** The messages on their way: solid behind, dotted ahead, one glyph each (design §4.2). */
export const MessagesInFlight = memo(function MessagesInFlight(props: MessagesInFlightProps) {
  const { arrangement, messages, snapshots, selected, viewAs, glyphs, movers } = props;
  // On a phone there is no room for words.
  const named = !arrangement.compact && arrangement.ring.mode === 'ring';
  // Under the manual clock nothing moves by itself: what waits is not held back by anyone.
  const { manual, reducedMotion: still } = useStoreFields('manual', 'reducedMotion');
  const rest = useStore(selectPausedTime);
  const withWords = useMemo(() => chooseLabeledMessages(messages), [messages]);
  const { stands, counts, folded } = useMemo(() => {
    const waiting = messages.filter(({ deliverAt }) => still || !Number.isFinite(deliverAt));
    const list = waiting.map((message) => {
      // Each client has ways of its own.
      const { id, from, to, client = 0 } = message;
      return { id, from: from || -client, to: to || -client, length: routeBetween(message, arrangement)?.length ?? 0 };
    });
    return layOutQueues(list, selected);
  }, [messages, arrangement, still, selected]);
  // While nothing moves the words of all are placed together: none meets a token, a line or other words.
  const resting = useMemo(() => {
    if (Number.isNaN(rest) || !glyphs || !named) return null;
    const list = byLabelPriority(messages).flatMap((message) => {
      const { id, from, kind, sentAt, deliverAt } = message;
      const way = routeBetween(message, arrangement);
      // Of those that are folded the number alone takes room.
      if (!way || (folded.has(id) && !counts.has(id))) return [];
      const along = way.length * (stands.get(id) ?? flightProgress(sentAt, deliverAt, rest));
      const width =
        folded.has(id) || isTold(message, snapshots) ? 0 : textWidth(inFlightMessageLabel(message), LABEL_SIZE, true);
      return [{ id, group: `${from} ${kind}`, way, along, width }];
    });
    const { positions, ring, texts } = arrangement;
    return placeRestingLabels(list, {
      tokens: positions.slice(1),
      reach: ring.radius * TOKEN_CLEARANCE_RADII,
      boxes: texts,
    });
  }, [messages, snapshots, arrangement, glyphs, named, stands, counts, folded, rest]);
  // Numbers lie over the lines of those that have a glyph.
  const inOrder = [...messages.filter(({ id }) => !folded.has(id)), ...messages.filter(({ id }) => folded.has(id))];
  return inOrder.map((message) => {
    const { id, from } = message;
    if (!routeBetween(message, arrangement)) return null;
    const common = { arrangement, message, unknown: viewAs !== 0 && from !== viewAs };
    if (!glyphs) return <LineView key={id} {...common} />;
    return (
      <FlightView
        key={id}
        {...common}
        folded={folded.has(id) ? (counts.get(id) ?? 0) : null}
        named={
          !folded.has(id) &&
          !isTold(message, snapshots) &&
          ((resting ? resting.has(id) : named && withWords.has(id)) || (id === selected && !arrangement.compact))
        }
        rested={resting?.get(id) ?? null}
        selected={id === selected}
        manual={manual}
        still={still}
        stands={stands.get(id) ?? null}
        movers={movers}
      />
    );
  });
});

const isTold = ({ kind, from, to }: MessageInFlight, snapshots: readonly SnapshotNote[]): boolean =>
  kind === 'snapshot' && snapshots.some((note) => note.from === from && note.to === to);

const slotOf = (message: MessageInFlight) =>
  isClientMessage(message) ? undefined : termColorSlot(colorTermOfMessage(message.kind, message.term));

interface RouteProps {
  readonly arrangement: Arrangement;
  readonly message: MessageInFlight;
  readonly unknown: boolean;
}

function useRoute({ arrangement, message: { from, to, fate, duplicate, client } }: RouteProps): MessageRoute {
  return useMemo(
    () => routeBetween({ from, to, fate, duplicate, client }, arrangement)!,
    [arrangement, from, to, fate, duplicate, client],
  );
}

/** At high speed: which ways are in use. A position would be over before it is seen. */
const LineView = memo(function LineView(props: RouteProps) {
  const { message, unknown } = props;
  const way = useRoute(props);
  return (
    <g
      className={styles.flight}
      data-kind={message.kind}
      data-term={slotOf(message)}
      data-unknown={unknown || undefined}
    >
      <path className={styles.behind} d={routePath(way)} />
    </g>
  );
});

interface FlightProps extends RouteProps {
  /** Null: it has a glyph; else the number that stands for so many, 0 = that of another one. */
  readonly folded: number | null;
  readonly named: boolean;
  /** Where its words stand while nothing moves. */
  readonly rested: MessageLabelPlacement | null;
  readonly selected: boolean;
  readonly manual: boolean;
  readonly still: boolean;
  /** Where on its way it stands, as a share of it; null: it flies. */
  readonly stands: number | null;
  readonly movers: StageAnimator;
}

const FlightView = memo(function FlightView(props: FlightProps) {
  const { arrangement, message, unknown, folded, named, rested, selected, manual, still, stands, movers } = props;
  const { id, kind, term, sentAt, deliverAt, count, fate } = message;
  const isFolded = folded !== null;
  const route = useRoute(props);
  const text = named ? inFlightMessageLabel(message) : '';
  const width = useMemo(() => textWidth(text, LABEL_SIZE, true), [text]);
  const aside = useMemo(() => {
    if (text === '' || rested) return rested;
    const { positions, ring, texts } = arrangement;
    // They keep off a candidate's timer ring and its term too.
    const found = placeMessageLabel(route, width, positions.slice(1), ring.radius * TOKEN_CLEARANCE_RADII, texts);
    // Where other words stand they wait until they are asked for.
    return found.isFree || selected ? found : null;
  }, [text, width, rested, route, arrangement, selected]);

  const whole = useRef<SVGGElement>(null);
  const behind = useRef<SVGGElement>(null);
  const glyph = useRef<SVGGElement>(null);
  const said = useRef<SVGGElement>(null);
  useLayoutEffect(() => {
    movers.fly(
      id,
      { route, sentAt, deliverAt, stands, aside, width },
      { whole: whole.current!, behind: behind.current!, glyph: glyph.current!, words: said.current },
    );
    return () => movers.land(id);
  }, [movers, id, route, sentAt, deliverAt, stands, aside, width]);

  // What the mover stretches to the way behind the glyph: any part of a bow is an image of y = x².
  const unit = route.bow ? 'M0,0Q0.5,0 1,1' : 'M0,0H1';
  const upright = `rotate(${(-route.angle * 180) / Math.PI})`;
  return (
    <g
      ref={whole}
      className={styles.flight}
      data-kind={kind}
      data-term={slotOf(message)}
      data-unknown={unknown || undefined}
    >
      {!isFolded && <path className={still ? styles.behind : styles.ahead} d={localRoutePath(route)} />}
      <g ref={behind}>
        {!isFolded && <path className={styles.under} d={unit} />}
        {!isFolded && <path className={styles.behind} d={unit} />}
      </g>
      {still && !isFolded && <path className={styles.arrow} d="M0,0l-9,5.5v-11Z" transform={tipOf(route)} />}
      <g ref={glyph}>
        <g transform={upright}>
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
          {isFolded && folded > 0 && <Count of={folded} />}
          {!isFolded && fate === 'held' && !manual && <Held />}
        </g>
      </g>
      {aside && (
        <g ref={said}>
          <text className={styles.words} transform={upright} x={aside.x} y={aside.y} textAnchor={aside.anchor}>
            {text}
          </text>
        </g>
      )}
    </g>
  );
});

/** The end of a way and its direction there, seen along the straight line. */
function tipOf(route: MessageRoute): string {
  const aside = routeOffsetAt(route, route.length);
  const degrees = (Math.atan(aside - routeOffsetAt(route, route.length - 1)) * 180) / Math.PI;
  return `translate(${route.length} ${aside}) rotate(${degrees})`;
}

function Held() {
  return (
    <g transform={`translate(0 ${-MESSAGE_GLYPH_HALF_HEIGHT * 2.1})`}>
      <circle className={styles.plate} r="8" />
      <FaultShape kind="pause" unit={6} />
    </g>
  );
}

/** So many more wait here. */
function Count({ of }: { readonly of: number }) {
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
        +{of}
      </text>
    </>
  );
}
