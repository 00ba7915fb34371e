/** Writes a figure as an SVG file. */
import { drawFigure, type FigureChoice } from '../drawing/figure.ts';
import { createSvgWriter, type SvgOptions } from './svg-writer.ts';

export function writeSvg(choice: FigureChoice, options: SvgOptions): string {
  const figure = drawFigure(choice);
  const { write, finish } = createSvgWriter(options);
  return finish(choice, figure, [figure.shapes.map(write).join('')]);
}
