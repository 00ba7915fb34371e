import { Fragment } from 'react';
import { barLabels } from '../../../../narration/linearizability/operation-text.ts';
import type { ServerState } from '../../../../workers/simulation/frame/types.ts';
import type { SceneTimeline } from '../../../../workers/simulation/scene/timeline-types.ts';

import { lineWidth } from '../../../geometry/picture/text.ts';
import { placeLabels } from '../../../geometry/picture/timeline/labels.ts';
import { layOutPlot, MIN_WIDE_PLOT } from '../../../geometry/picture/timeline/plot.ts';
import { leaseOverlaps } from '../../../geometry/timeline/lease-overlaps.ts';
import { Description } from '../parts/Description.tsx';
import { PictureText } from '../parts/PictureText.tsx';
import { LEASE_OVERLAP_LABEL } from '../../timeline/lease-text.ts';
import { TermColor } from '../parts/TermColor.tsx';
import type { PictureViewProps } from '../types.ts';
import { axisLayer } from './axis-layer.tsx';
import {
  clientHeadLayer,
  labelOffsetOf,
  linearizationLayer,
  missedOperationLayer,
  operationEnd,
  operationLabelSize,
  operationLayer,
  type ShownOperation,
} from './client-layers.tsx';
import type { Layer } from './layer.ts';
import { isStretched, leaseHalfHeight, leaseLayer, overlapLayer, timerLayer } from './lease-layers.tsx';
import { linkFaultLayers, messageLayer } from './network-layers.tsx';
import {
  LEADER_HALF_HEIGHT,
  leaderlessLayer,
  lifelineLayer,
  type RowDetails,
  rowHeadLayer,
  STATE_MACHINE_ROOM,
  stateMachineLayer,
  symbolLayer,
} from './server-layers.tsx';
import { clockLines, describeTimeline } from './text.ts';
import styles from './timeline.module.css';

/** One row for each server and client in the focus, with time running to the right. */
export function TimelinePicture({ scene, width, height, hidesVerdicts }: PictureViewProps) {
  const timeline = scene.timeline!;
  const hasServers = timeline.servers.length > 0;
  const conflict =
    !hidesVerdicts && scene.linearizability?.kind === 'notLinearizable' ? scene.linearizability.conflict : null;
  const operations = timeline.operations.map(({ linearizationPoint, isStale, ...operation }): ShownOperation => ({
    ...operation,
    ...(linearizationPoint !== undefined && !hasServers && !hidesVerdicts && !conflict && { linearizationPoint }),
    isWrong: !hidesVerdicts && (isStale === true || operation.id === conflict?.offendingOperation.id),
  }));
  const visibleLeases = timeline.leases.filter((lease) => !hidesVerdicts || !isStretched(lease, timeline));
  const overlaps = hidesVerdicts ? [] : leaseOverlaps(timeline.leases);
  const hasClockDrift = timeline.servers.some(({ server }) => scene.servers[server - 1]!.clockRate !== undefined);
  const detailsOf = (server: ServerState): RowDetails | null =>
    hasClockDrift
      ? { lines: clockLines(server, width < MIN_WIDE_PLOT), isWarning: server.clockRate !== undefined }
      : null;
  // Leases and timers extend past the current time, where the state machine would be written.
  const showsStateMachines =
    scene.focus.fields?.includes('stateMachine') === true &&
    timeline.leases.length === 0 &&
    timeline.servers.every(({ timer }) => timer === null) &&
    height / (timeline.servers.length + (scene.focus.clients?.length ?? 0) + 1) >= 56;
  const detailLines = timeline.servers.flatMap(({ server }) => detailsOf(scene.servers[server - 1]!)?.lines ?? []);
  const labelSize = operationLabelSize(hasServers, width);

  const plot = layOutPlot(scene, timeline, {
    width,
    height,
    detailsWidth: Math.max(0, ...detailLines.map((line) => lineWidth(line, 22, true))),
    lastTime: lastTimeOf(timeline, visibleLeases.includes(timeline.leases[0]!)),
    trailingLabels: [
      ...operations
        .filter((operation) => hasServers && operation.outcome === 'done' && operation.retries === undefined)
        .map((operation) => ({
          barStart: operation.requested,
          after: operationEnd(operation, timeline.now),
          width: labelOffsetOf(operation) + lineWidth(barLabels(operation)[0]!, labelSize, operation.isWrong) + 16,
        })),
      ...(showsStateMachines ? [{ after: timeline.now, width: STATE_MACHINE_ROOM }] : []),
    ],
  });
  const rows = plot.serverIds.map((id, i) => ({
    server: scene.servers[id - 1]!,
    history: timeline.servers.find(({ server }) => server === id)!,
    leases: timeline.leases.filter(({ server }) => server === id),
    y: plot.serverYs[i]!,
  }));
  const shownOperations = operations.filter(({ id }) =>
    plot.clientLanes.some((lane) => lane.operations.some((other) => other.id === id)),
  );

  const operationLayers = shownOperations.map((operation) => operationLayer(plot, operation, labelSize));
  const symbolLayers = rows.map(({ history, leases, y }) =>
    symbolLayer(plot, history, y, leases.length > 0 ? leaseHalfHeight(plot) : history.timer ? 17 : LEADER_HALF_HEIGHT),
  );
  const barLayers = rows.flatMap((row, i) => {
    const barRow = { ...row, symbols: symbolLayers[i]!.boxes ?? [] };
    return [
      lifelineLayer(plot, row.history, row.y),
      timerLayer(plot, barRow),
      ...row.leases.map((lease) => leaseLayer(plot, lease, barRow, hidesVerdicts)),
    ];
  });
  const messages = messageLayer(plot, boxesOf([...operationLayers, ...barLayers, ...symbolLayers]));
  // A period without a leader gets a band only if the picture has no other periods.
  const showsLeaderless =
    hasServers &&
    plot.axisY !== null &&
    rows.every(({ history, leases }) => leases.length === 0 && history.timer === null) &&
    operations.length === 0;
  const bandLayers = [
    ...overlaps.map((overlap, i) => overlapLayer(plot, overlap, i === 0)),
    ...(showsLeaderless ? timeline.leaderlessPeriods : []).map((period) => leaderlessLayer(plot, period)),
  ];
  const verdictLayers = hasServers
    ? []
    : [conflict ? missedOperationLayer(plot, shownOperations, conflict) : linearizationLayer(plot, shownOperations)];
  // From back to front.
  const layers: readonly Layer[] = [
    ...bandLayers,
    axisLayer(plot, overlaps.length > 0 ? (plot.axisY ?? 0) : plot.clientsTop),
    ...rows.map(({ server, y }) => rowHeadLayer(plot, server, y, detailsOf(server))),
    ...plot.clientLanes.map(({ client }, i) => clientHeadLayer(plot, client, plot.clientYs[i]!)),
    ...timeline.linkFaults.flatMap((faults) =>
      linkFaultLayers(plot, faults, showsStateMachines ? plot.x(timeline.now) + 12 : plot.right),
    ),
    ...(showsStateMachines ? rows.map(({ server, y }) => stateMachineLayer(plot, server, y)) : []),
    ...verdictLayers,
    ...barLayers,
    ...operationLayers,
    messages,
    ...symbolLayers,
  ];
  // From most to least important. The latest operation is usually the one that a slide is about.
  const labels = placeLabels(
    [...operationLayers.toReversed(), ...barLayers, ...bandLayers, ...verdictLayers, messages, ...symbolLayers].flatMap(
      (layer) => layer.labels ?? [],
    ),
    { boxes: boxesOf(layers), lines: layers.flatMap(({ lines = [] }) => lines) },
    {
      left: plot.left - 4,
      right: width - 8,
      top: plot.axisEnd === null ? Math.max(0, (plot.axisY ?? 0) - 8) : (plot.axisY ?? 0),
      bottom: plot.bottom + 4,
    },
  );

  const verdicts = [
    ...overlaps.map(() => LEASE_OVERLAP_LABEL),
    ...operations.filter(({ isWrong }) => isWrong).map(({ client }) => `C${client}’s result is not linearizable`),
  ];
  return (
    <g>
      <Description text={describeTimeline(timeline, visibleLeases, verdicts)} width={width} height={height} />
      {layers.map(({ shapes }, i) => (
        <Fragment key={i}>{shapes}</Fragment>
      ))}
      {labels.map(({ request: { term = 0, size, isBold, tone }, lines, spot, box, coversLine }, i) => (
        <TermColor key={i} term={term}>
          {coversLine && (
            <rect
              className={styles.labelBackground}
              x={box.left}
              y={box.top}
              width={box.right - box.left}
              height={box.bottom - box.top}
              rx={6}
            />
          )}
          <PictureText
            x={spot.x}
            y={spot.y}
            anchor={spot.anchor}
            verticalAnchor={spot.verticalAnchor}
            text={lines}
            size={size}
            isBold={isBold}
            tone={tone}
          />
        </TermColor>
      ))}
      {plot.omittedNoteY !== null && plot.omittedCount > 0 && (
        <PictureText
          x={plot.margin}
          y={plot.omittedNoteY}
          text={`and ${plot.omittedCount} more`}
          size={22}
          tone="muted"
        />
      )}
    </g>
  );
}

const boxesOf = (layers: readonly Layer[]) => layers.flatMap(({ boxes = [] }) => boxes);

/** The picture extends past the current time to the end of the first lease, and of the timers that it depends on. */
function lastTimeOf({ now, leases: [lease], servers }: SceneTimeline, showsLease: boolean): number {
  const timers = servers.flatMap(({ timer }) =>
    timer && (timer.kind === 'electionTimer' || timer.at < (lease?.until ?? 0)) ? [timer.until] : [],
  );
  return Math.max(now.at, ...[...timers, showsLease ? lease!.until : 0].filter(Number.isFinite));
}
