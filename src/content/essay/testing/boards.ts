/** Finds the boards of "Invent Raft" by their section's id and a fix's letter, as in "terms B". */
import { failureBoard, STUCK_BOUNDS, withFix } from '../moves.ts';
import { SECTIONS } from '../sections.ts';
import type { Fix, SaleBoard } from '../types.ts';

export interface NamedFix {
  readonly name: string;
  /** The section's board. */
  readonly board: SaleBoard;
  readonly index: number;
  readonly fix: Fix;
  readonly fixed: SaleBoard;
}

export const FIXES: readonly NamedFix[] = SECTIONS.flatMap(({ id, board, fixes }, index) =>
  fixes.map((fix, i) => ({ name: `${id} ${'ABC'[i]}`, board, index, fix, fixed: withFix(board, index, fix) })),
);

export const fixNamed = (name: string): NamedFix => FIXES.find((each) => each.name === name)!;

export const boardOf = (sectionId: string): SaleBoard => SECTIONS.find(({ id }) => id === sectionId)!.board;

export const encoreOf = (name: string): SaleBoard => fixNamed(name).fix.encore!.board;

export function failureOf(name: string): SaleBoard {
  const { board, index, fix } = fixNamed(name);
  return failureBoard(board, index, fix);
}

/** Returns the board on which a stuck fix finds no ticket. It starts after the crash that opens the failing run. */
export const stuckBoard = (failure: SaleBoard): SaleBoard => ({
  ...failure,
  setupMoves: [...failure.setupMoves, failure.solution[0]!],
  actions: ['timeout', 'write', 'crash'],
  bounds: STUCK_BOUNDS,
  hidesTerms: false,
  goal: 'firstTicket',
});
