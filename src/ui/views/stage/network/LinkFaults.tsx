import { memo, useMemo } from 'react';
import { FaultShape } from '../../../kit/glyphs/index.ts';
import { boxCenter } from '../../../geometry/plane.ts';
import type { NetworkState } from '../../../store/index.ts';
import { localRoutePath } from '../../../geometry/stage/routes.ts';
import type { StageLayout } from '../layout/arrangement.ts';
import { type LinkFaultArrow, LINK_FAULT_FONT_SIZE, linkFaultArrows } from './link-fault-arrows.ts';
import styles from './network.module.css';

/** Places the link faults, and returns a layout in which their labels are marked as occupied. */
export function useLinkFaults(
  network: NetworkState,
  baseLayout: StageLayout,
): { linkFaults: readonly LinkFaultArrow[]; stageLayout: StageLayout } {
  return useMemo(() => {
    const linkFaults = linkFaultArrows(network, baseLayout);
    return {
      linkFaults,
      stageLayout: {
        ...baseLayout,
        occupiedBoxes: [...baseLayout.occupiedBoxes, ...linkFaults.map(({ box }) => box)],
      },
    };
  }, [network, baseLayout]);
}

/** Draws each flaky or slow direction as a labeled arrow, and each cut client link with a stop sign. */
export const LinkFaults = memo(function LinkFaults({ linkFaults }: { readonly linkFaults: readonly LinkFaultArrow[] }) {
  return linkFaults.map(({ from, to, client, route, text, box }) => {
    const { x, y } = boxCenter(box);
    return (
      <g key={`${client} ${from} ${to}`}>
        <g
          fill="none"
          transform={`translate(${route.from.x} ${route.from.y}) rotate(${(route.angle * 180) / Math.PI})`}
        >
          <path className={text ? styles.degraded : styles.manyCut} d={localRoutePath(route)} />
          {text && <path className={styles.keyline} d={`M${route.length - 9},-5l9,5 -9,5`} />}
        </g>
        <g transform={`translate(${x} ${y})`}>
          {text ? (
            <text className={styles.amount} y="4.5" fontSize={LINK_FAULT_FONT_SIZE} textAnchor="middle">
              {text}
            </text>
          ) : (
            <FaultShape kind="circledCross" unit={8} />
          )}
        </g>
      </g>
    );
  });
});
