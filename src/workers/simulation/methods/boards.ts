/** The methods that play a stepwise or a running board. They load on demand, because they need the model checker. */
import { levelSetup } from '../../../board/level-setup.ts';
import { openStepwiseOrRunningBoard } from '../../../board/stepwise-or-running.ts';
import { createPlayMethods } from '../board/methods.ts';
import type { BoardApi } from '../board/types.ts';
import { buildBoardView } from '../board/view.ts';

export const boardMethods: BoardApi = {
  getLevelSetup: ({ rule, solution }) => levelSetup(rule, solution),
  ...createPlayMethods(openStepwiseOrRunningBoard, (board, position, focus, isReplay, playPrevious) =>
    buildBoardView(board, position, playPrevious(), focus, isReplay),
  ),
};
