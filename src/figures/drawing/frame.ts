/** What surrounds every figure: the heading above it and the legend below it. */
import type { Heading } from '../story/types.ts';
import { at, type Block, hairline, inLines, stack } from './shapes.ts';
import { MUTED, paragraph } from './text.ts';

/** The width of a column of text. A figure is wider only if its contents need that. */
export const USUAL_WIDTH = 700;
export const MARGIN = 14;
export const PART_GAP = 8;
const TITLE_SIZE = 18;

export function legendOfItems(items: readonly Block[], width: number): Block {
  const legend = stack(inLines(items, width, 12), 2);
  return { width, height: legend.height + 6, shapes: [hairline(0, 0, width, 0), at(0, 6, legend)] };
}

export function headingBlock({ title, subtitle, warnings }: Heading, width: number): Block {
  return stack(
    [
      paragraph(title, width, { size: TITLE_SIZE, isBold: true }),
      ...warnings.map((warning) => paragraph(warning, width, { isBold: true, color: 'danger' })),
      paragraph(subtitle, width, MUTED),
    ],
    3,
  );
}

/** Puts the parts below each other inside the margin. */
export function framed(parts: readonly Block[]): Block {
  const content = stack(parts, PART_GAP);
  return {
    width: Math.ceil(content.width + 2 * MARGIN),
    height: Math.ceil(content.height + 2 * MARGIN - 4),
    shapes: [at(MARGIN, MARGIN, content)],
  };
}
