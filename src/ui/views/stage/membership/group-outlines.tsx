/** Who must agree now, as an outline around each group, with its count in a corner (design: Changing members). */
import { memo } from 'react';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { hullPath, hullSpine } from '../../../geometry/stage/hulls.ts';
import { pointBetween, type Point } from '../../../geometry/plane.ts';
import { type Arrangement, MAX_HULL_RADIUS } from '../layout/arrangement.ts';
import { jointQuorumProgress, type ServerGroup } from './groups.ts';
import styles from './group-outlines.module.css';
import type { StageCluster } from '../servers/status-lines.ts';
import { stageText } from '../text.ts';

/** In radii of a token. They differ, so that two outlines around one server are both seen. */
const REACH = { old: 1.52, new: MAX_HULL_RADIUS, first: 1.6, second: 1.6 };
const CLEARANCE = 1.2;
/** Held messages lie in a pile in the middle of their link, which may be the middle of the ring. */
const ABOVE_PILES = 40;

interface Hull extends ServerGroup {
  readonly path: string;
  readonly spine: ReturnType<typeof hullSpine>;
}

/** The outlines of those groups that can have one. */
export function groupOutlinesOf(groups: readonly ServerGroup[], { positions, ring }: Arrangement): readonly Hull[] {
  if (ring.mode !== 'ring') return [];
  return groups.flatMap((group) => {
    const members = group.servers.flatMap((id) => positions[id] ?? []);
    const strangers = positions.slice(1).filter((p) => !members.includes(p));
    const [reach, clearance] = [REACH[group.look] * ring.radius, CLEARANCE * ring.radius];
    const problem = { members, strangers, centre: ring.centre, reach, clearance };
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
 * The numbers of two majorities that did not meet, and that nobody is in both: in their outlines, or at each of their
 * servers where they have none.
 */
export const DisjointMajorityLabels = memo(function DisjointMajorityLabels(props: {
  readonly groups: readonly ServerGroup[];
  readonly hulls: readonly Hull[];
  readonly arrangement: Arrangement;
}) {
  const { groups, hulls, arrangement } = props;
  const { positions, ring } = arrangement;
  if (groups[0]?.look !== 'first') return null;
  const corner = ({ x, y }: Point) => ({ x: x - ring.radius, y: y - ring.radius });
  return (
    <>
      {groups.flatMap(({ look, servers }, i) => {
        const way = hulls.find((hull) => hull.look === look)?.spine[0];
        const places = way
          ? [pointBetween(way.a, way.b, 0.5)]
          : servers.flatMap((id) => positions[id] ?? []).map(corner);
        return places.map(({ x, y }) => (
          <g key={`${look} ${x} ${y}`} className={styles.number} transform={`translate(${x} ${y})`}>
            <rect x="-11" y="-11" width="22" height="22" rx="3" />
            <text y="5.5">{i + 1}</text>
          </g>
        ));
      })}
      {ring.mode === 'ring' && (
        <text className={styles.apart} x={ring.centre.x} y={ring.centre.y - ABOVE_PILES}>
          {stageText.groups.noServer}
          <tspan x={ring.centre.x} dy="19">
            {stageText.groups.inBoth}
          </tspan>
        </text>
      )}
    </>
  );
});

/** How many of the old and of the new members agree, each where the arrangement has a corner for it. */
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
        data-judges=""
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
