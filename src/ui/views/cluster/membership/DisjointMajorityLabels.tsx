/** Labels two majorities that have no server in common as 1 and 2 in the cluster view. */
import { memo, useMemo } from 'react';
import { type Box, boxAround, boxCenter, pointBetween } from '../../../geometry/plane.ts';
import { placeCaption } from '../../../geometry/cluster/captions.ts';
import { SERVER_CLEARANCE_RADII } from '../../../geometry/cluster/ring.ts';
import type { ClusterViewLayout } from '../layout/cluster-layout.ts';
import styles from './group-outlines.module.css';
import { groupOutlinesOf } from './group-outlines.tsx';
import type { ServerGroup } from './groups.ts';
import { groupText } from './text.ts';

export interface DisjointLabelPlacements {
  readonly numbers: readonly { readonly number: number; readonly box: Box }[];
  /** The box of the note that no server is in both majorities, or null if there is no room. */
  readonly note: Box | null;
}

const NUMBER_SIZE = { width: 22, height: 22 };
const NOTE_SIZE = { width: 68, height: 36 };

/** Places the labels of two disjoint majorities, if there are any, and returns a layout that reserves their space. */
export function useDisjointLabels(groups: readonly ServerGroup[], clusterLayout: ClusterViewLayout) {
  return useMemo(() => {
    if (groups[0]?.kind !== 'firstMajority') return { disjointLabels: null, clusterLayout };
    const { positions, ring, frame, links, partitionBand } = clusterLayout;
    const { serverRadius, center } = ring;
    const occupiedBoxes = [...clusterLayout.occupiedBoxes];
    const surroundings = {
      ...{ frame, links, partitionBand, blockedLinks: [], obstacles: occupiedBoxes },
      // `positions` is indexed by server id, which starts at 1.
      serverPositions: positions.slice(1),
      serverClearanceRadius: serverRadius * SERVER_CLEARANCE_RADII,
    };
    const outlines = groupOutlinesOf(groups, clusterLayout);
    // A number goes on its group's outline or, if the group has none, on each of its servers.
    const numbers = groups.flatMap(({ kind, servers }, i) => {
      const segment = outlines.find((outline) => outline.kind === kind)?.centerline[0];
      // `placeCaption` finds the free box that is closest to the points in `members`.
      const outlineMidpoints = segment ? [pointBetween(segment.a, segment.b, 0.5)] : [];
      const boxOnOutline = placeCaption({ ...NUMBER_SIZE, members: outlineMidpoints }, surroundings);
      const boxes = boxOnOutline
        ? [boxOnOutline]
        : servers
            .flatMap((id) => positions[id] ?? [])
            .map(({ x, y }) => boxAround({ x: x - serverRadius, y: y - serverRadius }, NUMBER_SIZE));
      occupiedBoxes.push(...boxes);
      return boxes.map((box) => ({ number: i + 1, box }));
    });
    const note = ring.mode === 'ring' ? placeCaption({ ...NOTE_SIZE, members: [center] }, surroundings) : null;
    if (note) occupiedBoxes.push(note);
    return { disjointLabels: { numbers, note }, clusterLayout: { ...clusterLayout, occupiedBoxes } };
  }, [groups, clusterLayout]);
}

/** Numbers two disjoint majorities, and notes that no server is in both. */
export const DisjointMajorityLabels = memo(function DisjointMajorityLabels({ numbers, note }: DisjointLabelPlacements) {
  return (
    <>
      {numbers.map(({ number, box }, i) => (
        <g key={i} className={styles.number} transform={`translate(${box.left} ${box.top})`}>
          <rect {...NUMBER_SIZE} rx="3" />
          <text x={NUMBER_SIZE.width / 2} y="16.5">
            {number}
          </text>
        </g>
      ))}
      {note && (
        <text className={styles.disjointNote} x={boxCenter(note).x} y={note.top + 14}>
          {groupText.noServer}
          <tspan x={boxCenter(note).x} dy="17">
            {groupText.inBoth}
          </tspan>
        </text>
      )}
    </>
  );
});
