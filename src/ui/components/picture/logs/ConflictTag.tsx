import type { Index } from '../../../../raft/core/types.ts';
import type { AppliedLogEntry } from '../../../../workers/simulation/scene/log-details.ts';
import { columnLeft, columnRight, hasColumn, type LogColumns } from '../../../geometry/picture/logs/grid.ts';
import { fittingTextSize, lineWidth } from '../../../geometry/picture/text.ts';
import { PictureText } from '../parts/PictureText.tsx';
import { applicationText } from './description.ts';
import styles from './logs.module.css';

interface ConflictTagProps {
  /** The entry that this server applied at an index where another server applied a different one. */
  readonly application: AppliedLogEntry;
  /** The last index of the server's log. */
  readonly lastIndex: Index;
  readonly columns: LogColumns;
  readonly y: number;
  readonly height: number;
}

const PADDING = 8;
const IS_BOLD = true;

/** Says what a server applied in a violation of State Machine Safety. It covers the empty slots after the log. */
export function ConflictTag({ application: appliedEntry, lastIndex, columns, y, height }: ConflictTagProps) {
  if (!hasColumn(columns, lastIndex + 1)) return null;
  const left = columnLeft(columns, lastIndex + 1);
  const width = columnRight(columns, columns.last) - left;
  const text = applicationText(appliedEntry);
  const size = fittingTextSize(text, width - 2 * PADDING, Math.min(30, 0.7 * height), IS_BOLD);
  if (lineWidth(text, size, IS_BOLD) > width) return null;
  return (
    <>
      <rect className={styles.backing} x={left - 2} y={y - height / 2 - 2} width={width + 4} height={height + 4} />
      <PictureText x={left + PADDING} y={y} text={text} size={size} tone="danger" isBold={IS_BOLD} />
    </>
  );
}
