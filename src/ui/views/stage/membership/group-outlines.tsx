/** Draws an outline around each group that must reach a majority. */
import { memo } from 'react';
import { groupOutlinePath, outlineCenterline } from '../../../geometry/stage/hulls.ts';
import { pointBetween, type Point } from '../../../geometry/plane.ts';
import { type StageLayout, MAX_OUTLINE_RADIUS } from '../layout/arrangement.ts';
import type { ServerGroup } from './groups.ts';
import styles from './group-outlines.module.css';
import { groupText } from './text.ts';

/** The distance of each outline, in server radii. The two differ so that both are visible around a shared server. */
const OUTLINE_RADII = { old: 1.52, new: MAX_OUTLINE_RADIUS, first: 1.6, second: 1.6 };
/** The minimum distance from an outline to a server outside its group, in server radii. */
const CLEARANCE = 1.2;
/** Lifts the label above any message pile, which may be at the center of the ring. */
const CENTER_LABEL_OFFSET = 40;

interface GroupOutline extends ServerGroup {
  readonly path: string;
  /** The segments between consecutive members, which the outline follows. */
  readonly centerline: ReturnType<typeof outlineCenterline>;
}

/** Returns the outline of each group for which one can be drawn. */
export function groupOutlinesOf(
  groups: readonly ServerGroup[],
  { positions, ring }: StageLayout,
): readonly GroupOutline[] {
  if (ring.mode !== 'ring') return [];
  return groups.flatMap((group) => {
    const members = group.servers.flatMap((id) => positions[id] ?? []);
    const nonMembers = positions.slice(1).filter((p) => !members.includes(p));
    const [outlineRadius, clearance] = [OUTLINE_RADII[group.kind] * ring.serverRadius, CLEARANCE * ring.serverRadius];
    const outlineInput = { members, nonMembers, center: ring.center, outlineRadius, clearance };
    const path = groupOutlinePath(outlineInput);
    return path === '' ? [] : [{ ...group, path, centerline: outlineCenterline(outlineInput) }];
  });
}

export const GroupOutlines = memo(function GroupOutlines({ outlines }: { readonly outlines: readonly GroupOutline[] }) {
  return (
    <>
      {outlines.map(({ kind, path }) => (
        <path key={kind} className={styles.ground} d={path} />
      ))}
      {outlines.map(({ kind, path }) => (
        <path key={kind} className={styles[kind]} d={path} />
      ))}
    </>
  );
});

/**
 * Numbers two disjoint majorities, and notes that no server is in both. A number goes inside its group's outline or, if
 * the group has none, on each of its servers.
 */
export const DisjointMajorityLabels = memo(function DisjointMajorityLabels(props: {
  readonly groups: readonly ServerGroup[];
  readonly outlines: readonly GroupOutline[];
  readonly stageLayout: StageLayout;
}) {
  const { groups, outlines, stageLayout } = props;
  const { positions, ring } = stageLayout;
  // Disjoint majorities have the kinds 'first' and 'second'. C_old and C_new have 'old' and 'new'.
  if (groups[0]?.kind !== 'first') return null;
  const upperLeftOf = ({ x, y }: Point) => ({ x: x - ring.serverRadius, y: y - ring.serverRadius });
  return (
    <>
      {groups.flatMap(({ kind, servers }, i) => {
        const segment = outlines.find((outline) => outline.kind === kind)?.centerline[0];
        const places = segment
          ? [pointBetween(segment.a, segment.b, 0.5)]
          : servers.flatMap((id) => positions[id] ?? []).map(upperLeftOf);
        return places.map(({ x, y }) => (
          <g key={`${kind} ${x} ${y}`} className={styles.number} transform={`translate(${x} ${y})`}>
            <rect x="-11" y="-11" width="22" height="22" rx="3" />
            <text y="5.5">{i + 1}</text>
          </g>
        ));
      })}
      {ring.mode === 'ring' && (
        <text className={styles.apart} x={ring.center.x} y={ring.center.y - CENTER_LABEL_OFFSET}>
          {groupText.noServer}
          <tspan x={ring.center.x} dy="19">
            {groupText.inBoth}
          </tspan>
        </text>
      )}
    </>
  );
});
