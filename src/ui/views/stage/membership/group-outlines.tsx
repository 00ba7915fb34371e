/** Draws an outline around each group that must reach a majority, and a caption with the group's count. */
import { memo } from 'react';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { hullPath, hullSpine } from '../../../geometry/stage/hulls.ts';
import { pointBetween, type Point } from '../../../geometry/plane.ts';
import { type Arrangement, MAX_HULL_RADIUS } from '../layout/arrangement.ts';
import { jointQuorumProgress, type ServerGroup } from './groups.ts';
import styles from './group-outlines.module.css';
import type { StageCluster } from '../servers/status-lines.ts';
import { stageText } from '../text.ts';

/** The distance of each outline, in server radii. The two differ so that both are visible around a shared server. */
const OUTLINE_RADII = { old: 1.52, new: MAX_HULL_RADIUS, first: 1.6, second: 1.6 };
const CLEARANCE = 1.2;
/** Lifts the label above any message pile, which may be at the center of the ring. */
const CENTER_LABEL_OFFSET = 40;

interface Hull extends ServerGroup {
  readonly path: string;
  /** The segments between consecutive members, which the outline follows. */
  readonly spine: ReturnType<typeof hullSpine>;
}

/** Returns the outline of each group for which one can be drawn. */
export function groupOutlinesOf(groups: readonly ServerGroup[], { positions, ring }: Arrangement): readonly Hull[] {
  if (ring.mode !== 'ring') return [];
  return groups.flatMap((group) => {
    const members = group.servers.flatMap((id) => positions[id] ?? []);
    const nonMembers = positions.slice(1).filter((p) => !members.includes(p));
    const [reach, clearance] = [OUTLINE_RADII[group.look] * ring.radius, CLEARANCE * ring.radius];
    const problem = { members, nonMembers, centre: ring.centre, reach, clearance };
    const path = hullPath(problem);
    return path === '' ? [] : [{ ...group, path, spine: hullSpine(problem) }];
  });
}

export const GroupOutlines = memo(function GroupOutlines({ hulls }: { readonly hulls: readonly Hull[] }) {
  return (
    <>
      {hulls.map(({ look, path }) => (
        <path key={look} className={styles.ground} d={path} />
      ))}
      {hulls.map(({ look, path }) => (
        <path key={look} className={styles[look]} d={path} />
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
  readonly hulls: readonly Hull[];
  readonly arrangement: Arrangement;
}) {
  const { groups, hulls, arrangement } = props;
  const { positions, ring } = arrangement;
  // Disjoint majorities have the looks 'first' and 'second'. C_old and C_new have 'old' and 'new'.
  if (groups[0]?.look !== 'first') return null;
  const upperLeftOf = ({ x, y }: Point) => ({ x: x - ring.radius, y: y - ring.radius });
  return (
    <>
      {groups.flatMap(({ look, servers }, i) => {
        const segment = hulls.find((hull) => hull.look === look)?.spine[0];
        const places = segment
          ? [pointBetween(segment.a, segment.b, 0.5)]
          : servers.flatMap((id) => positions[id] ?? []).map(upperLeftOf);
        return places.map(({ x, y }) => (
          <g key={`${look} ${x} ${y}`} className={styles.number} transform={`translate(${x} ${y})`}>
            <rect x="-11" y="-11" width="22" height="22" rx="3" />
            <text y="5.5">{i + 1}</text>
          </g>
        ));
      })}
      {ring.mode === 'ring' && (
        <text className={styles.apart} x={ring.centre.x} y={ring.centre.y - CENTER_LABEL_OFFSET}>
          {stageText.groups.noServer}
          <tspan x={ring.centre.x} dy="19">
            {stageText.groups.inBoth}
          </tspan>
        </text>
      )}
    </>
  );
});

/** Shows how many servers in C_old and in C_new have agreed, for each group that has room for a caption. */
export function GroupCaptions({ arrangement, cluster }: { arrangement: Arrangement; cluster: StageCluster }) {
  const { groupCaptions, compact, frame } = arrangement;
  if (groupCaptions.length === 0) return null;
  return jointQuorumProgress(cluster).map(({ group, members, agreed, needed }, i) => {
    const box = groupCaptions[i];
    if (!box || group === 'all') return null;
    const isEnough = agreed.length >= needed;
    return (
      <div
        key={group}
        className={styles.caption}
        data-spoiler=""
        data-enough={isEnough || undefined}
        data-right={box.left > frame.right / 2 || undefined}
        style={{ left: box.left, top: box.top, width: box.right - box.left }}
      >
        <b>
          <SubscriptText text={stageText.groups.count(group, agreed.length, members.length, isEnough, compact)} />
        </b>
        {!compact && <span>{stageText.groups.outline(group, needed)}</span>}
      </div>
    );
  });
}
