import type { Term } from '../../../../raft/core/types.ts';
import { cutCornersPath } from '../../../geometry/logs/cut-corners.ts';
import { fittingTextSize, lineWidth, MIN_TEXT_SIZE } from '../../../geometry/picture/text.ts';
import { type Box, boxCenter } from '../../../geometry/plane.ts';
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

const MIN_HEIGHT_FOR_TWO_LINES = 62;
const PADDING = 6;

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
      {placeTexts(term, commands, box).map((text, i) => (
        <PictureText key={i} {...text} tone={tone} anchor="middle" />
      ))}
    </TermColor>
  );
}

/** Puts the term above the command, as in the paper's figures, or beside it in a low cell. */
function placeTexts(term: Term, commands: readonly string[], box: Box) {
  const { x, y } = boxCenter(box);
  const [width, height] = [box.right - box.left - 2 * PADDING, box.bottom - box.top];
  const termTexts = [`term ${term}`, String(term)];
  const widthOf = (text: string, isBold: boolean) => lineWidth(text, MIN_TEXT_SIZE, isBold);
  const command = commands.find((text) => widthOf(text, true) <= width);
  if (command !== undefined && height >= MIN_HEIGHT_FOR_TWO_LINES) {
    const termText = termTexts.find((text) => widthOf(text, false) <= width) ?? String(term);
    // Without the word "term", the number has to stand out by its size.
    const isBare = termText === String(term);
    const size = isBare ? MIN_TEXT_SIZE : fittingTextSize(command, width, Math.min(36, height - 36), true);
    return [
      { x, y: y - 0.22 * height, text: termText, size: isBare ? Math.min(34, 0.42 * height) : 22, isBold: isBare },
      { x, y: y + (isBare ? 0.24 : 0.17) * height, text: command, size, isBold: !isBare },
    ];
  }
  for (const text of commands) {
    for (const termText of termTexts) {
      const termWidth = widthOf(termText, false) + 10;
      if (termWidth + widthOf(text, true) > width) continue;
      const size = fittingTextSize(text, width - termWidth, Math.min(30, 0.66 * height), true);
      const commandWidth = lineWidth(text, size, true);
      return [
        { x: x - commandWidth / 2 - 5, y, text: termText, size: MIN_TEXT_SIZE, isBold: false },
        { x: x + termWidth / 2, y, text, size, isBold: true },
      ];
    }
  }
  const size = fittingTextSize(String(term), width, Math.min(36, 0.64 * height), true);
  return [{ x, y, text: String(term), size, isBold: true }];
}
