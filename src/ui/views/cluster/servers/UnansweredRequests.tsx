/** Draws vote requests that were ignored because of leader stickiness, for as long as the candidate is waiting. */
import { memo, type ReactNode, useEffect, useState } from 'react';
import { colorTermOfMessage, termColorSlot } from '../../../kit/term-colors.ts';
import { segmentsPath } from '../../../geometry/paths.ts';
import {
  boxesOverlap,
  boxContains,
  distanceToBox,
  segmentIntersectsBox,
  type Box,
  type Point,
} from '../../../geometry/plane.ts';
import { SERVER_CLEARANCE_RADII } from '../../../geometry/cluster/ring.ts';
import { pointOnRoute } from '../../../geometry/cluster/routes.ts';
import { textWidth } from '../../../geometry/text-width.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { actions, type State, type TimelineMessage, useStore } from '../../../store/index.ts';
import { liveTimerOf } from '../../../components/live-timer.ts';
import type { ClusterViewLayout } from '../layout/cluster-layout.ts';
import { routeBetween } from '../layout/message-routes.ts';
import styles from './notes.module.css';
import { isElecting } from './server-icons.tsx';
import { clusterText } from '../text.ts';

/** Returns the space-separated ids of the running candidates and pre-candidates, or '' if leader stickiness is off. */
const selectCandidates = ({ servers, network }: State): string =>
  network.options.stickiness
    ? servers
        .slice(1)
        .filter(({ role, status }) => isElecting(role) && status === 'up')
        .map(({ id }) => id)
        .join(' ')
    : '';
/** If an election has more messages than this, no ignored requests are shown. */
const MAX_MESSAGES = 300;
const NO_REQUESTS: readonly TimelineMessage[] = [];

/** Returns the ignored requests of each candidate's current election, which began when its timer was last set. */
export function useUnansweredRequests(): readonly TimelineMessage[] {
  const candidates = useStore(selectCandidates);
  // Skip the query if there are no candidates or playback is fast.
  const queryTime = useStore(({ playing, speed, currentTime }) =>
    candidates === '' || (playing && speed > 1) ? null : currentTime,
  );
  // Query again when another run or branch is shown.
  const { historyVersion } = useStoreFields('historyVersion');
  const [requests, setRequests] = useState(NO_REQUESTS);

  useEffect(() => {
    let isCurrent = true;
    const electionStarts = new Map(candidates.split(' ').map((id) => [Number(id), liveTimerOf(Number(id)).setAt]));
    const from = Math.min(...electionStarts.values());
    if (queryTime !== null && Number.isFinite(from))
      void actions.fetchTimeline(from, queryTime, MAX_MESSAGES).then((timeline) => {
        const isIgnoredInThisElection = ({ ignored, from, sentAt, endAt }: TimelineMessage) =>
          ignored === true && sentAt >= (electionStarts.get(from) ?? Infinity) && endAt <= queryTime;
        const ignoredRequests = timeline.messages.filter(isIgnoredInThisElection);
        if (isCurrent)
          setRequests((previousRequests) =>
            idsOf(previousRequests) === idsOf(ignoredRequests) ? previousRequests : ignoredRequests,
          );
      });
    return () => {
      isCurrent = false;
    };
  }, [candidates, queryTime, historyVersion]);
  return queryTime !== null ? requests : NO_REQUESTS;
}

const idsOf = (requests: readonly TimelineMessage[]): string => requests.map(({ id }) => id).join();

export interface IgnoredRequestMark {
  readonly from: number;
  readonly to: number;
  readonly term: number;
  /** The start of the line, or null in a large cluster, where lines to every server would cover the view. */
  readonly start: Point | null;
  /** The center of the dot at the end of the line, next to the server that ignored the request. */
  readonly dot: Point;
}
interface UnansweredLayout {
  readonly marks: readonly IgnoredRequestMark[];
  readonly label: NoReplyLabel | null;
  readonly clusterLayout: ClusterViewLayout;
}
interface NoReplyLabel {
  /** The center of the text's baseline. */
  readonly at: Point;
  readonly box: Box;
}

const DOT_RADIUS = 6.5;
const FONT_SIZE = 13.5;

/** Places a dot for each ignored request and one shared label. The returned layout reserves their space. */
export function placeUnansweredRequests(
  requests: readonly TimelineMessage[],
  clusterLayout: ClusterViewLayout,
): UnansweredLayout {
  if (requests.length === 0 || clusterLayout.ring.mode === 'grid')
    return { marks: NO_MARKS, label: null, clusterLayout };
  const marks = requests.flatMap(({ from, to, kind, term }): IgnoredRequestMark[] => {
    const route = routeBetween({ from, to, fate: 'arrive', duplicate: false }, clusterLayout);
    const dot = route && pointOnRoute(route, route.length - DOT_RADIUS);
    return dot
      ? [
          {
            from,
            to,
            term: colorTermOfMessage(kind, term),
            start: clusterLayout.ring.mode === 'ring' ? route.from : null,
            dot,
          },
        ]
      : [];
  });
  const label = marks.map(({ dot }) => placeLabel(dot, marks, clusterLayout)).find((place) => place !== null) ?? null;
  const dotBoxes = marks.map(({ dot: { x, y } }) => ({
    left: x - DOT_RADIUS,
    right: x + DOT_RADIUS,
    top: y - DOT_RADIUS,
    bottom: y + DOT_RADIUS,
  }));
  const occupiedBoxes = [...clusterLayout.occupiedBoxes, ...dotBoxes, ...(label ? [label.box] : [])];
  return { marks, label, clusterLayout: { ...clusterLayout, occupiedBoxes } };
}
const NO_MARKS: readonly IgnoredRequestMark[] = [];

function placeLabel(
  { x, y }: Point,
  marks: readonly IgnoredRequestMark[],
  clusterLayout: ClusterViewLayout,
): NoReplyLabel | null {
  const { compact: isNarrowView, frame, positions, ring, occupiedBoxes, links } = clusterLayout;
  if (isNarrowView || ring.mode !== 'ring') return null;
  const isBold = true;
  const halfWidth = textWidth(clusterText.noReply, FONT_SIZE, isBold) / 2;
  const offset = halfWidth + DOT_RADIUS + 6;
  const candidatePositions = [
    { x, y: y - DOT_RADIUS - 7 },
    { x: x - offset, y: y + 4.5 },
    { x: x + offset, y: y + 4.5 },
    { x, y: y + DOT_RADIUS + 16 },
    { x: x - offset, y: y - DOT_RADIUS },
    { x: x + offset, y: y - DOT_RADIUS },
  ];
  for (const at of candidatePositions) {
    const box = { left: at.x - halfWidth, right: at.x + halfWidth, top: at.y - FONT_SIZE, bottom: at.y + 3 };
    const isFree =
      boxContains(frame, box) &&
      occupiedBoxes.every((other) => !boxesOverlap(other, box)) &&
      positions.slice(1).every((server) => distanceToBox(server, box) >= ring.serverRadius * SERVER_CLEARANCE_RADII) &&
      marks.every(
        ({ start, dot }) => distanceToBox(dot, box) >= DOT_RADIUS && !(start && segmentIntersectsBox(start, dot, box)),
      ) &&
      links.every(({ a, b }) => !segmentIntersectsBox(a, b, box));
    if (isFree) return { at, box };
  }
  return null;
}

/** Drawn as part of the network and not on the candidate, because a candidate can't know that its request was ignored. */
export const UnansweredRequests = memo(function UnansweredRequests({ marks }: Pick<UnansweredLayout, 'marks'>) {
  return marks.map(({ from, to, term, start, dot }) => (
    <g key={`${from} ${to}`} data-term={termColorSlot(term)}>
      {start && <path className={styles.lineBackground} d={segmentsPath([{ a: start, b: dot }])} />}
      {start && <path className={styles.ignored} d={segmentsPath([{ a: start, b: dot }])} />}
      <circle className={styles.dot} cx={dot.x} cy={dot.y} r={DOT_RADIUS} />
    </g>
  ));
});

export const NoReplyText = ({ at }: NoReplyLabel): ReactNode => (
  <text className={styles.noReply} {...at} textAnchor="middle">
    {clusterText.noReply}
  </text>
);
