/** Places the term and the command in a log entry. */
import type { Term } from '../../../../raft/core/types.ts';
import { type Box, boxCenter } from '../../plane.ts';
import { fittingTextSize, lineWidth, MIN_TEXT_SIZE } from '../text.ts';

/** A text and the position of its center. */
export interface EntryText {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly size: number;
  readonly isBold: boolean;
}

const MIN_HEIGHT_FOR_TWO_LINES = 58;
const PADDING = 4;

export const fitsCommand = (term: Term, commands: readonly string[], box: Box): boolean =>
  placeEntryTexts(term, commands, box).length > 1;

/** Puts the term above the command, as in the paper's figures, or beside it in a low cell. It uses the first of `commands` that fits. */
export function placeEntryTexts(term: Term, commands: readonly string[], box: Box): readonly EntryText[] {
  const { x, y } = boxCenter(box);
  const [width, height] = [box.right - box.left - 2 * PADDING, box.bottom - box.top];
  const termTexts = [`term ${term}`, String(term)];
  const widthOf = (text: string, isBold: boolean) => lineWidth(text, MIN_TEXT_SIZE, isBold);
  const command = commands.find((text) => widthOf(text, true) <= width);
  const subscriptHeight = command?.startsWith('C_') ? 8 : 0;
  if (command !== undefined && height >= MIN_HEIGHT_FOR_TWO_LINES) {
    const termText = termTexts.find((text) => widthOf(text, false) <= width) ?? String(term);
    // Without the word "term", the number has to stand out by its size.
    const isBare = termText === String(term);
    const size = isBare
      ? MIN_TEXT_SIZE
      : fittingTextSize(command, width, Math.min(36, height - 33 - subscriptHeight), true);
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
