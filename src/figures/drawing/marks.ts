/** The blocks of one mark, and the room that they need on their lifeline. */
import type { ServerLook } from '../still/types.ts';
import type { Mark, Row } from '../story/types.ts';
import { TAG_PADDING, type TermColors } from './glyphs.ts';
import { cellHeightOf, logBlock, type LogStyle, lossBlock } from './log-end.ts';
import { at, type Block, EMPTY_BLOCK } from './shapes.ts';
import { roleRadius, serverShapes } from './still/server.ts';
import { BOLD, compactWidth } from './text.ts';

export interface SizedMark {
  readonly mark: Mark;
  readonly state: Block;
  readonly log: Block;
  readonly cellHeight: number;
  readonly loss: Block;
  /** The notes, apart from what `loss` shows. */
  readonly note: string;
  /** The role is above the log. Only a follower in a round of replication has its log on the row's line instead. */
  readonly isStateOnLine: boolean;
  /** Set if the violation is about the server, or about an entry that it lacks. */
  readonly isRinged: boolean;
  /** Half the width of the shapes, and half the least width of the notes and tags. */
  readonly reach: number;
  readonly textReach: number;
}

/** A longer note or tag takes several lines if there is little room. */
const USUAL_SIZES = { noteWidth: 92, tagWidth: 124 };
const NARROW_SIZES = { noteWidth: 56, tagWidth: 56 };
/** Half the width of a leader's lifeline. */
export const LIFELINE_REACH = 3.5;
export const RING_REACH = 4.5;
const SERVER_HEIGHT = 23;
const MAX_DRAWN_LOSSES = 4;
const MAX_LOSS_WIDTH = 160;

/** The shape is the role, and the number is the term. */
export function roleGlyph(state: ServerLook, colors: TermColors, number = String(state.term)): Block {
  const size = number === '' ? 0 : SERVER_HEIGHT;
  const radius = roleRadius(number, size);
  const isRound = state.role === 'follower';
  const width = 2 * radius * (isRound || state.role === 'leader' ? 1.1 : 1.32) + (state.status === 'paused' ? 10 : 0);
  const height = 2 * radius * (isRound && state.status !== 'paused' ? 1.1 : 1.32);
  return {
    width,
    height,
    shapes: [at(width / 2, height / 2, { shapes: serverShapes({ state }, number, colors, size) })],
  };
}

export function sizeMarks({ marks, subject }: Row, style: LogStyle): readonly SizedMark[] {
  const { noteWidth, tagWidth } = style.isNarrow ? NARROW_SIZES : USUAL_SIZES;
  const isAboutStates = subject?.kind !== 'band' || subject.direction === 'toHub';
  return marks.map((mark) => {
    const { lostCells, conflictIndex } = mark;
    const state = mark.state ? roleGlyph(mark.state, style.coloring(mark.state.term)) : EMPTY_BLOCK;
    const log = mark.log ? logBlock(mark.log, style, conflictIndex) : EMPTY_BLOCK;
    const drawsLoss = lostCells !== undefined && lostCells.length <= MAX_DRAWN_LOSSES && style.labels.length > 0;
    const loss = drawsLoss
      ? lossBlock(lostCells, { ...style, lineWidth: Math.min(MAX_LOSS_WIDTH, style.lineWidth) })
      : EMPTY_BLOCK;
    const notes = mark.notes.flatMap(([topic, text]) => (topic === 'loss' && drawsLoss ? [] : text));
    const textWidths = [
      loss.width,
      ...notes.map((text, i) => compactWidth(i < notes.length - 1 ? `${text},` : text, noteWidth)),
      ...mark.tags.map(([, text]) => compactWidth(text, tagWidth, BOLD) + 2 * TAG_PADDING),
    ];
    const isRinged = conflictIndex !== undefined && !mark.log?.cells.some(({ index }) => index === conflictIndex);
    return {
      mark,
      state,
      log,
      loss,
      isRinged,
      cellHeight: cellHeightOf(style),
      note: notes.join(', '),
      isStateOnLine: !mark.log || (mark.state !== undefined && (isAboutStates || mark.state.role !== 'follower')),
      reach: Math.max(LIFELINE_REACH, state.width / 2, log.width / 2) + (isRinged ? RING_REACH : 0),
      textReach: Math.max(...textWidths) / 2,
    };
  });
}
