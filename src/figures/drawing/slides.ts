/** Draws a story's figure one section at a time, for slides. The slide names the story, the rules and the violation. */
import type { Row, Section, Sequence, Story } from '../story/types.ts';
import { xOf } from './columns.ts';
import { type Growth, growthOf } from './film/growth.ts';
import { coloringOf } from './glyphs.ts';
import { roleGlyph } from './marks.ts';
import type { DrawnRow } from './row.ts';
import { labelWidthOf } from './sequence-figure.ts';
import { legendBlock, type LegendContents } from './sequence-legend.ts';
import {
  drawBody,
  drawNames,
  heightOfRows,
  logStylesOf,
  measureToFit,
  planSequence,
  SECTION_PADDING,
  type SequenceBody,
  type SequencePlan,
} from './sequence.ts';
import { at, beside, type Block, EMPTY_BLOCK, hairline, rectangle, type Shape, stack } from './shapes.ts';
import type { SlidePage } from './slide-page.ts';
import { planStillSlides } from './still-slides.ts';
import { MUTED, paragraph, textLine } from './text.ts';

export interface SlideFigure {
  /** A section that is higher than `height` takes several pages. A page is larger if a single row needs that. */
  pagesOf(section: number, height: number): readonly SlidePage[];
}

/** Without `explainsEntries`, the legend doesn't say which entries are committed. */
export function planSlides(
  story: Story,
  kind: Story['defaultKind'],
  width: number,
  explainsEntries = true,
): SlideFigure {
  if (kind === 'panels') return { pagesOf: planStillSlides(story, width, true) };
  return planSequenceSlides(story, width, sequenceLegendOf(story, explainsEntries));
}

export const sequenceLegendOf = ({ sequence, colorTerms }: Story, explainsEntries: boolean): LegendContents => ({
  rows: sequence.rows,
  coloring: coloringOf(colorTerms),
  hidesCommitment: !explainsEntries,
});

const explanationOf = ({ violation }: Section, width: number): Block =>
  violation ? paragraph(violation.detail, width, { isBold: true, color: 'danger' }) : EMPTY_BLOCK;

const pageNumber = (page: number, count: number): Block =>
  count > 1 ? textLine(`Page ${page + 1} of ${count}`, MUTED) : EMPTY_BLOCK;

const EMPTY_SECTION_HEIGHT = 28;
const STATE_HEIGHT = 26;
const GAP = 4;

/** A message's label is at its departure, which a later slide may have no room for. */
function withArrivalsNamed(sequence: Sequence): Sequence {
  const departureSections = new Map<number, number>();
  const rows = sequence.rows.map((row): Row => {
    const { subject: arrow, section, marks } = row;
    if (arrow?.kind !== 'arrow') return row;
    if (arrow.part === 'departure') departureSections.set(arrow.message, section);
    if (arrow.part !== 'arrival' || departureSections.get(arrow.message) === section) return row;
    const [field] = arrow.details;
    const note = ['arrival', `gets ${arrow.name}${field ? ` (${field})` : ''}`] as const;
    const named = marks.length > 0 ? marks : [{ party: arrow.to, notes: [], tags: [] }];
    const lossNote = ['arrival', `${arrow.name} is lost`] as const;
    return {
      ...row,
      marks: named.map((mark) => ({ ...mark, notes: [arrow.isLost ? lossNote : note, ...mark.notes] })),
    };
  });
  return { ...sequence, rows };
}

/** Leaves room at the left for the sections' labels. */
function planWithLabels(
  { colorTerms }: Story,
  sequence: Sequence,
  width: number,
): { readonly plan: SequencePlan; readonly indent: number } {
  const coloring = coloringOf(colorTerms);
  // Nothing is on the left of a client's lifeline, so a label can come close to it.
  const indent = labelWidthOf(sequence.sections) + (sequence.parties[0]! < 0 ? -10 : 8);
  const measurements = measureToFit([sequence], width - indent, logStylesOf(coloring))[0]!;
  return { plan: planSequence(sequence, measurements, width - indent, coloring), indent };
}

const sectionMarks = ({ sections }: Sequence, body: SequenceBody, width: number, current?: number): readonly Shape[] =>
  [...body.sections].flatMap(([i, { top, bottom }]) => {
    const label = textLine(sections[i]!.label, { isBold: true, color: i === current ? 'focus' : 'ink-2' });
    return bottom - top < label.height ? [] : [hairline(0, top, width, top), at(8, top + SECTION_PADDING, label)];
  });

/** Draws all sections without their captions, for a page that scrolls. */
export function drawSequenceSheet(
  story: Story,
  width: number,
): { readonly names: Block; readonly body: SequenceBody; growthOf(section: number): Growth } {
  const { plan, indent } = planWithLabels(story, story.sequence, width - 2 * GAP);
  const names = drawNames(plan);
  const body = drawBody(plan, () => EMPTY_SECTION_HEIGHT);
  const fullWidth = indent + body.width + 2 * GAP;
  return {
    growthOf: (section) => growthOf(plan, body, section, indent, 0),
    names: { ...names, width: fullWidth, shapes: [at(indent, 0, names)] },
    body: {
      ...body,
      width: fullWidth,
      shapes: [...sectionMarks(story.sequence, body, fullWidth), at(indent, 0, body)],
    },
  };
}

/** The rows before the section fill the room that it leaves. */
function planSequenceSlides(story: Story, width: number, contents: LegendContents): SlideFigure {
  const sequence = withArrivalsNamed(story.sequence);
  const { plan, indent } = planWithLabels(story, sequence, width);
  const { rows, coloring } = plan;
  const fullWidth = indent + plan.columns.width;
  const names = drawNames(plan);
  const positionOf = (isReached: (row: DrawnRow) => boolean): number =>
    rows.some(isReached) ? rows.findIndex(isReached) : rows.length;

  /** The roles and terms that the servers have where a page begins. */
  function statesBefore(start: number): Block {
    const earlier = rows.slice(0, start).flatMap(({ row }) => row.marks);
    const glyphs = sequence.parties.flatMap((party) => {
      const state = earlier.findLast((mark) => mark.party === party && mark.state)?.state;
      if (state === undefined) return [];
      const glyph = roleGlyph(state, coloring(state.term));
      return at(xOf(plan.columns, party) - glyph.width / 2, (STATE_HEIGHT - glyph.height) / 2, glyph);
    });
    return { width: names.width, height: glyphs.length > 0 ? STATE_HEIGHT : 0, shapes: glyphs };
  }

  function drawRows(
    section: number,
    first: number,
    end: number,
    height: number,
    below: Block,
  ): Block & { readonly growth: Growth } {
    const bodyOf = (start: number) =>
      drawBody(plan, (i) => (i === section ? EMPTY_SECTION_HEIGHT : 0), {
        sections: [Math.min(section, rows[start]?.row.section ?? section), section],
        rows: [start, end],
      });
    let start = first;
    const fits = (from: number): boolean => statesBefore(from).height + bodyOf(from).height + below.height <= height;
    while (start > 0 && fits(start - 1)) start--;
    const body = bodyOf(start);
    const states = fits(start) ? statesBefore(start) : EMPTY_BLOCK;
    const tint = {
      left: 0,
      right: fullWidth,
      top: body.sections.get(section)!.top,
      bottom: body.height + below.height,
    };
    const shapes = [
      rectangle(tint, 0, { fill: 'selected-tint' }),
      rectangle({ ...tint, right: 3 }, 0, { fill: 'focus' }),
      ...sectionMarks(sequence, body, fullWidth, section),
      at(indent, 0, body),
      at(8, body.height, below),
    ];
    return {
      width: fullWidth,
      height: Math.max(height, states.height + tint.bottom),
      growth: growthOf(plan, body, section, indent, names.height + states.height),
      shapes: [at(indent, 0, states), at(0, states.height, { shapes })],
    };
  }

  return {
    pagesOf(section, pageHeight) {
      const text = explanationOf(sequence.sections[section]!, fullWidth - 16);
      const explanation = { ...text, height: text.height && text.height + GAP };
      const first = positionOf(({ row }) => row.section >= section);
      const end = positionOf(({ row }) => row.section > section);
      const legendWith = (number: Block): Block =>
        beside([legendBlock(contents, fullWidth - (number.width && number.width + 12)), number], 12, 'end');
      const roomAbove = (legend: Block): number => pageHeight - names.height - legend.height;
      const fits = heightOfRows(rows.slice(first, end)) + explanation.height <= roomAbove(legendWith(EMPTY_BLOCK));
      const starts = [first];
      if (!fits) {
        const room = roomAbove(legendWith(pageNumber(end - first, end - first + 1)));
        for (let i = first + 1; i < end; i++)
          if (heightOfRows(rows.slice(starts.at(-1), i + 1)) + (i === end - 1 ? explanation.height : 0) > room)
            starts.push(i);
      }
      return starts.map((start, page) => {
        const legend = legendWith(pageNumber(page, starts.length));
        const below = page === starts.length - 1 ? explanation : EMPTY_BLOCK;
        const body = drawRows(section, start, starts[page + 1] ?? end, roomAbove(legend), below);
        return { ...stack([{ ...names, shapes: [at(indent, 0, names)] }, body, legend]), growth: body.growth };
      });
    },
  };
}
