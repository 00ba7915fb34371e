/** Two sequence figures side by side, with the same columns and the same heights of sections. */
import type { RulePair } from '../story/types.ts';

import { legendBlock } from './sequence-legend.ts';
import { coloringOf, verdictBlock } from './glyphs.ts';

import {
  drawBody,
  drawNames,
  type HeadedBlock,
  heightOfRows,
  logStylesOf,
  measureToFit,
  PHONE_WIDTH,
  planSequence,
} from './sequence.ts';
import { at, beside, type Block, hairline, path, pathData, rectangle, stack } from './shapes.ts';
import { textLine } from './text.ts';

const GUTTER = 24;

export function drawRulePair({ halves, firstDifference, colorTerms }: RulePair, width: number): HeadedBlock {
  const coloring = coloringOf(colorTerms);
  // On a phone, the second figure goes below the first.
  const isStacked = width < PHONE_WIDTH;
  const room = isStacked ? width : (width - GUTTER) / 2;
  const styles = logStylesOf(coloring).filter(({ isNarrow }) => isStacked || !isNarrow);
  const measurements = measureToFit(
    halves.map(({ sequence }) => sequence),
    room,
    styles,
  );
  const plans = halves.map(({ sequence }, i) => planSequence(sequence, measurements[i]!, room, coloring));
  const halfWidth = plans[0]!.columns.width;
  const fullWidth = isStacked ? halfWidth : 2 * halfWidth + GUTTER;
  const heightOf = (section: number): number =>
    Math.max(...plans.map(({ rows }) => heightOfRows(rows.filter(({ row }) => row.section === section))));
  const bodies = plans.map((plan) => drawBody(plan, heightOf));
  const titles = halves.map(({ name }, i) =>
    textLine(name, { size: 14, isBold: true, color: i === 0 ? 'danger' : 'safe' }),
  );
  const columns = halves.map(({ verdict }, i): Block => {
    const body = bodies[i]!;
    const hairlines = [...body.sections.values()].slice(1).map(({ top }) => hairline(0, top, halfWidth, top));
    const diagram = stack([drawNames(plans[i]!), { ...body, shapes: [...hairlines, ...body.shapes] }]);
    return stack(
      [
        titles[i]!,
        diagram,
        // Breaking a rule is no success, even if nothing unsafe follows from it.
        verdictBlock(verdict, halfWidth, i === 0 ? 'ink' : 'safe'),
      ],
      8,
    );
  });
  const height = Math.max(...columns.map((column) => column.height));
  const bodyTop = 17 + 8 + drawNames(plans[0]!).height;
  const difference = bodies[0]!.sections.get(firstDifference);
  const tint =
    difference &&
    rectangle(
      { left: -6, right: fullWidth + 6, top: bodyTop + difference.top, bottom: bodyTop + difference.bottom },
      0,
      { fill: 'selected-tint' },
    );
  const tints = tint ? [tint] : [];
  const divider = path(pathData`M${fullWidth / 2} 0V${height}`, { stroke: 'line', strokeWidth: 1 });
  const shapes = [...tints, divider, ...columns.map((column, i) => at(i * (halfWidth + GUTTER), 0, column))];
  const both = isStacked
    ? stack(
        columns.map((column) => ({ ...column, shapes: [...tints, ...column.shapes] })),
        GUTTER,
      )
    : { width: fullWidth, height, shapes };
  const legend = { coloring, rows: halves.flatMap(({ sequence }) => sequence.rows) };
  const heads = plans.map((plan, i) => stack([titles[i]!, drawNames(plan)], 8));
  const headers = (isStacked ? heads : [beside(heads, GUTTER)]).map((block, i) => {
    const top = i * (columns[0]!.height + GUTTER);
    return { block, top, bottom: top + bodyTop + bodies[i]!.height };
  });
  return { ...stack([both, legendBlock({ ...legend, hasDifference: tint !== undefined }, fullWidth)], 8), headers };
}
