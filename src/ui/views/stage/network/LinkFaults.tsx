import { memo, useMemo } from 'react';
import { FaultShape } from '../../../kit/glyphs/index.ts';
import { boxCenter } from '../../../geometry/plane.ts';
import type { NetworkState } from '../../../store/index.ts';
import { localRoutePath } from '../../../geometry/stage/routes.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import { type LinkFaultArrow, LINK_FAULT_FONT_SIZE, linkFaultArrows } from './link-fault-arrows.ts';
import styles from './network.module.css';

/** Their places, and the arrangement in which other words keep clear of them. */
export function useLinkFaults(
  network: NetworkState,
  bare: Arrangement,
): { flaws: readonly LinkFaultArrow[]; arrangement: Arrangement } {
  return useMemo(() => {
    const flaws = linkFaultArrows(network, bare);
    return { flaws, arrangement: { ...bare, texts: [...bare.texts, ...flaws.map(({ box }) => box)] } };
  }, [network, bare]);
}

/** A flaky or slow direction is an arrow that says by how much; a client's cut link is drawn like any other. */
export const LinkFaults = memo(function LinkFaults({ flaws }: { readonly flaws: readonly LinkFaultArrow[] }) {
  return flaws.map(({ from, to, client, way, text, box }) => {
    const { x, y } = boxCenter(box);
    return (
      <g key={`${client} ${from} ${to}`}>
        <g fill="none" transform={`translate(${way.from.x} ${way.from.y}) rotate(${(way.angle * 180) / Math.PI})`}>
          <path className={text ? styles.poor : styles.manyCut} d={localRoutePath(way)} />
          {text && <path className={styles.keyline} d={`M${way.length - 9},-5l9,5 -9,5`} />}
        </g>
        <g transform={`translate(${x} ${y})`}>
          {text ? (
            <text className={styles.amount} y="4.5" fontSize={LINK_FAULT_FONT_SIZE} textAnchor="middle">
              {text}
            </text>
          ) : (
            <FaultShape kind="stop" unit={8} />
          )}
        </g>
      </g>
    );
  });
});
