import { memo, type RefCallback } from 'react';
import { termBulletHalfWidth, TermBulletShape } from '../../kit/glyphs/index.ts';
import { allRowsHeight, type RowLayout } from '../../geometry/row-layout.ts';
import { useStore } from '../../store/index.ts';
import { bulletRadius } from '../../components/timeline/tile-layers.tsx';
import lines from '../../components/timeline/shapes.module.css';
import styles from '../../components/timeline/Timeline.module.css';
import { timelineText } from '../../components/timeline/text.ts';

/** What stands still over the moving strips: the term of each row at the left edge; -1 where it has none. */
export const EdgeTermBullets = memo(function EdgeTermBullets({
  layout,
  edgeTerms,
}: {
  layout: RowLayout;
  edgeTerms: readonly number[];
}) {
  const { row, header } = layout;
  const radius = bulletRadius(row);
  return (
    <svg className={lines.still} width="60" height={layout.height}>
      {edgeTerms.map(
        (term, i) =>
          term >= 0 && (
            <TermBulletShape
              key={i}
              term={term}
              radius={radius}
              x={Math.max(16, termBulletHalfWidth(term, radius))}
              y={header + (i + 0.5) * row}
            />
          ),
      )}
    </svg>
  );
});

/** Through the eyes of one server: the other rows step back, for it cannot know them. */
export const DimmedRows = memo(function DimmedRows(props: {
  layout: RowLayout;
  ids: readonly number[];
  width: number;
}) {
  const { layout, ids, width } = props;
  const { row, header, height } = layout;
  const viewAs = useStore((state) => state.viewAs);
  if (viewAs === 0) return null;
  return (
    <svg className={lines.still} width={width} height={height}>
      {ids.map(
        (id, i) =>
          id !== viewAs && <rect key={id} className={styles.unseen} y={header + i * row} width={width} height={row} />,
      )}
    </svg>
  );
});

/** The rows of what has not happened yet. */
export const FutureRows = memo(function FutureRows({ layout, width }: { layout: RowLayout; width: number }) {
  const { row, header, visible, height } = layout;
  return (
    <svg className={lines.still} width={width} height={height}>
      {Array.from({ length: visible }, (_, i) => (
        <path key={i} className={lines.dotted} d={`M0,${header + (i + 0.5) * row}H${width}`} />
      ))}
    </svg>
  );
});

interface Props {
  readonly layout: RowLayout;
  readonly box: RefCallback<HTMLElement>;
  /** A mark stands at the present: the flag stands aside. */
  readonly yields: boolean;
}

/** Room for a mark between the line and its flag. */
const ASIDE = 13;
/** How far right of the present the flag begins. */
export const nowFlagOffset = (yields: boolean): number => (yields ? ASIDE - 2 : -2);
export const nowFlagWidth = ({ screen }: RowLayout): number => (screen === 'phone' ? 44 : 52);

/** The present: a line down the rows with a flag; x = 0 is the present. */
export function NowLine({ layout, box, yields }: Props) {
  const { header, screen, axis, height } = layout;
  const bottom = header + allRowsHeight(layout) + (axis > 0 ? 6 : 0);
  const aside = yields ? ASIDE : 0;
  const [x, width] = [nowFlagOffset(yields), nowFlagWidth(layout)];
  const [y, high] = screen === 'phone' ? [0, 19] : [1, 22];
  return (
    <div ref={box} className={styles.nowLine}>
      <svg width="1" height={height}>
        <path className={styles.now} d={aside > 0 ? `M${aside},2H0V${bottom}` : `M0,4V${bottom}`} />
        {header > 0 && (
          <>
            <rect className={styles.flag} x={x} y={y} width={width} height={high} rx="3" />
            <text className={styles.flagText} x={x + width / 2} y={y + high / 2 + 4.5} textAnchor="middle">
              {timelineText.now}
            </text>
          </>
        )}
      </svg>
    </div>
  );
}
