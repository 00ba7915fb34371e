/** Looks for a delayed message in an author's moves that the goal doesn't need. */
import type { TaskGoal } from '../formats/task/types.ts';
import { moveIdsOf, type MoveTree, type PlayedMove } from './move-tree.ts';
import type { Search } from './search.ts';
import type { MoveId } from './types.ts';

export interface NeedlessDelay {
  readonly moves: readonly PlayedMove[];
  /** The description of the author's move that this run does without. */
  readonly omittedMove: string;
}

export function* findNeedlessDelay(
  tree: MoveTree,
  goal: TaskGoal,
  authorMoves: readonly MoveId[],
): Search<NeedlessDelay | null> {
  const authorEnd = yield* tree.play(authorMoves);
  for (const [i, { id, description }] of authorEnd.moves.entries())
    for (const replacement of replacementsFor(id)) {
      const end = yield* tree.reachGoal(goal, moveIdsOf(authorEnd).toSpliced(i, 1, ...replacement));
      if (end) return { moves: end.moves, omittedMove: description };
    }
  return null;
}

/** Without its delay, a message arrives either never or immediately. */
function replacementsFor(id: MoveId): readonly (readonly MoveId[])[] {
  if (id.startsWith('delay-')) return [[], [id.replace('delay', 'deliver')]];
  // The message may be a duplicate, or may have been delayed before the task's start.
  return /^deliver-.*-delayed/.test(id) ? [[]] : [];
}
