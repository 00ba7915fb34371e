/** The columns of text after the logs. */
import { fillLines } from '#design/line-breaks.ts';
import type { FieldValue, Still, StillField } from '../../still/types.ts';
import { centered } from '../glyphs.ts';
import { beside, type Block, boxAt, rectangle, type Shape, stack, widest } from '../shapes.ts';
import { BOLD, MUTED, TEXT_SIZE, textLine } from '../text.ts';
import { type Size, textSizeIn } from './entry.ts';

const PADDING = 5;
const MAX_VALUE_WIDTH = 136;

/** The width of each field's column. A `narrow` one may have to shorten its title, and shorten or wrap its values. */
export const measureFields = (stills: readonly Still[]): readonly (StillField & Record<'narrow' | 'full', number>)[] =>
  Array.from(new Map(stills.flatMap(({ fields }) => fields.map((field) => [field.id, field]))), ([id, field]) => {
    const titles = [field.title, field.shortTitle ?? field.title];
    const values = stills.flatMap(({ rows }) => rows.flatMap((row) => row.values[id] ?? []));
    const widthOf = (form: number): number =>
      Math.max(
        textLine(titles.at(form)!).width + 4,
        Math.min(
          MAX_VALUE_WIDTH,
          widest(values.map(({ texts, isEmpty }) => textLine(texts.at(form)!, { isBold: !isEmpty }))),
        ) +
          2 * PADDING,
      );
    return { ...field, narrow: Math.min(widthOf(0), widthOf(-1)), full: widthOf(0) };
  });

/** A value that has changed has its earlier value if there is room, and is highlighted unless it `isQuiet`. */
export function valueShapes(
  { texts, isEmpty, earlierText }: FieldValue,
  size: Size,
  isQuiet: boolean,
): readonly Shape[] {
  const box = boxAt(0, 0, size);
  const width = size.width - PADDING;

  const style = isEmpty || isQuiet ? MUTED : BOLD;
  const fits = (block: Block): boolean => block.width <= width && block.height <= size.height + 2;
  const earlier = textLine(earlierText === null ? '' : `was ${earlierText}`, MUTED);
  const oneLines = [isEmpty ? TEXT_SIZE : Math.min(15, textSizeIn(size.height)), TEXT_SIZE].map((textSize) =>
    textLine(texts[0]!, { ...style, size: textSize }),
  );
  // Without bold type, only a comma separates the value from the earlier one.
  const comma = textLine(style === MUTED && earlierText !== null ? ',' : '', MUTED);
  const label = [
    ...oneLines.flatMap((line) => [
      beside([beside([line, comma]), earlier], comma.width > 0 ? 3 : 6),
      stack([line, earlier], -2, 'middle'),
    ]),
    ...texts.map((text) =>
      stack(
        fillLines(text.split(/ (?![^{]*\})/), ' ', (line) => textLine(line, style).width <= width).map((line) =>
          textLine(line, style),
        ),
        -2,
        'middle',
      ),
    ),
  ].find(fits);
  const highlight =
    earlierText === null || isQuiet
      ? [rectangle(box, 4, { stroke: 'hair', strokeWidth: 1 })]
      : [rectangle(box, 4, { fill: 'hi', stroke: 'hi-line', strokeWidth: 0.9 })];
  return [...highlight, centered(label ?? textLine('…', MUTED), box)];
}
