/** The parts of "Invent Raft" that respond. The build renders each into the page, and the browser renders it again. */
import type { ReactNode } from 'react';
import { EssayContext, type EssayEnvironment } from './context.ts';
import type { EndingProps } from './ending/Ending.tsx';
import { FixReplay, type FixReplayProps, loadReplay } from './FixReplay.tsx';
import { PlayableBoard, type PlayableBoardProps } from './PlayableBoard.tsx';
import { RunPlayer, type RunProps } from './RunPlayer.tsx';

export type Island =
  | ({ readonly kind: 'board' } & PlayableBoardProps)
  | ({ readonly kind: 'replay' } & FixReplayProps)
  | ({ readonly kind: 'failure' } & RunProps)
  | ({ readonly kind: 'ending' } & EndingProps);

async function loadContent(island: Island, environment: EssayEnvironment): Promise<ReactNode> {
  switch (island.kind) {
    case 'board': {
      const moves = environment.boardMoves.getState()[island.id] ?? [];
      return <PlayableBoard {...island} firstView={await environment.api.getView({ board: island.board, moves })} />;
    }
    case 'replay':
      return <FixReplay {...island} firstReplay={await loadReplay(island, environment)} />;
    case 'failure':
      return <RunPlayer {...island} firstView={await environment.api.getView({ board: island.board, moves: [] })} />;
    case 'ending': {
      const { Ending } = await import('./ending/Ending.tsx');
      return <Ending {...island} />;
    }
  }
}

export const loadIsland = async (island: Island, environment: EssayEnvironment): Promise<ReactNode> => (
  <EssayContext value={environment}>{await loadContent(island, environment)}</EssayContext>
);
