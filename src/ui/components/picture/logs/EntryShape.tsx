import type { Term } from '../../../../raft/core/types.ts';
import { cutCornersPath } from '../../../geometry/logs/cut-corners.ts';
import { placeEntryTexts } from '../../../geometry/picture/logs/entry-texts.ts';
import type { Box } from '../../../geometry/plane.ts';
import { PictureText } from '../parts/PictureText.tsx';
import { TermColor } from '../parts/TermColor.tsx';
import styles from './logs.module.css';

/** `unknown` is an entry from the starting logs, which may or may not have been committed before the run. */
export type EntryLook = 'committed' | 'uncommitted' | 'unknown' | 'deleted';

interface EntryShapeProps {
  readonly term: Term;
  /** The command, followed by its shorter forms. If none fits, only the term is shown. */
  readonly commands: readonly string[];
  readonly look: EntryLook;
  readonly isConfiguration?: boolean;
  readonly box: Box;
}

const LOOK_CLASSES: Readonly<Record<EntryLook, string | undefined>> = {
  committed: styles.committed,
  uncommitted: styles.uncommitted,
  unknown: styles.unknown,
  deleted: styles.deleted,
};

/** One log entry with its term and command. The outline of a configuration entry has two cut corners. */
export function EntryShape({ term, commands, look, isConfiguration = false, box }: EntryShapeProps) {
  const size = { x: box.left, y: box.top, width: box.right - box.left, height: box.bottom - box.top };
  const outline = (className: string | undefined) =>
    isConfiguration ? (
      <path className={className} d={cutCornersPath(size)} />
    ) : (
      <rect className={className} {...size} rx={6} />
    );
  const tone = look === 'committed' ? 'onTerm' : look === 'deleted' ? 'danger' : 'ink';
  return (
    <TermColor term={term}>
      {outline(styles.backing)}
      {outline(LOOK_CLASSES[look])}
      {look === 'deleted' && (
        <path className={styles.strike} d={`M${box.left + 3},${box.bottom - 3}L${box.right - 3},${box.top + 3}`} />
      )}
      {placeEntryTexts(term, commands, box).map((text, i) => (
        <PictureText key={i} {...text} tone={tone} anchor="middle" />
      ))}
    </TermColor>
  );
}
