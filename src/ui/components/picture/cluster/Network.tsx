import type { Scene } from '../../../../workers/simulation/scene/types.ts';
import { segmentsPath } from '../../../geometry/paths.ts';
import { piecesOutside } from '../../../geometry/picture/cluster/routes.ts';
import { type Box, distance, pointBetween } from '../../../geometry/plane.ts';
import { Arrow } from '../parts/Arrow.tsx';
import { VerdictMark } from '../parts/VerdictMark.tsx';
import styles from './cluster.module.css';
import type { ClusterDrawing } from './drawing.ts';
import { workingLinks } from './faults.ts';
import type { DrawnLinkFault } from './routing.ts';

/** The links between the servers, and their faults. Lines are interrupted where they would run through a label. */
export function Network({ scene, drawing }: { readonly scene: Scene; readonly drawing: ClusterDrawing }) {
  const { layout, bands, linkFaults, labels, messages } = drawing;
  const { network, servers } = scene;
  const labelBoxes = labels.map(({ box }) => box);
  const ids = layout.shape === 'ring' || servers.length === 2 ? servers.map(({ id }) => id) : [];
  const arrowLinks = [...messages.map(({ message }) => message), ...linkFaults];
  const links = workingLinks(network, ids)
    .filter((link) => !arrowLinks.some(({ from, to }) => link.includes(from) && link.includes(to)))
    .flatMap(([from, to]) => {
      const [a, b] = [layout.positions[from - 1]!, layout.positions[to - 1]!];
      // A dimmed server is translucent, so a link stops at its edge.
      const inset = (1.15 * layout.radius) / distance(a, b);
      return piecesOutside(pointBetween(a, b, inset), pointBetween(b, a, inset), labelBoxes, 2);
    });
  const hasCutLinks = network.cuts.length > 0 && bands.length === 0;
  const bandPath = segmentsPath(bands.flatMap(({ a, b }) => piecesOutside(a, b, labelBoxes, 8)));
  return (
    <g data-draws={network.cuts.length > 0 ? 'partition' : undefined}>
      {/* Among cut links, the ones that still work are the point. */}
      <path className={hasCutLinks ? styles.workingLink : styles.link} d={segmentsPath(links)} />
      <path className={styles.bandOutline} d={bandPath} />
      <path className={styles.band} d={bandPath} />
      {linkFaults.map((fault) => (
        <FaultyLink key={`${fault.kind} ${fault.from} ${fault.to}`} fault={fault} labelBoxes={labelBoxes} />
      ))}
    </g>
  );
}

/** A cut has a cross. If only one direction is cut, an arrow runs into the cross. */
function FaultyLink({ fault, labelBoxes }: { readonly fault: DrawnLinkFault; readonly labelBoxes: readonly Box[] }) {
  const { kind, route, mark } = fault;
  const [start, end] = [route[0]!, route.at(-1)!];
  const beforeMark = (gap: number) => pointBetween(mark, start, Math.min(1, gap / (distance(mark, start) || 1)));
  const pieces = [start, end].flatMap((point) => piecesOutside(point, mark, labelBoxes, 2));
  return (
    <>
      <path className={styles.faultyLink} d={segmentsPath(pieces)} />
      {kind === 'oneWayCut' && <Arrow from={beforeMark(48)} to={beforeMark(13)} tone="danger" thickness={3.5} />}
      {kind !== 'degraded' && <VerdictMark kind="cross" {...mark} size={30} />}
    </>
  );
}
