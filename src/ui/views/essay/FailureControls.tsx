import { type ReactNode, use, useState } from 'react';
import type { SaleBoard } from '../../../content/essay/types.ts';
import type { SaleView } from '../../../workers/essay/protocol.ts';
import { EssayContext } from './context.ts';
import { RunPlayer } from './RunPlayer.tsx';

export interface FailureControlsProps {
  readonly board: SaleBoard;
  readonly title: string;
}

/** The foot of the panels in which a fix fails. The style sheet hides them while their run is being played. */
export function FailureControls({ board, title }: FailureControlsProps): ReactNode {
  const { api } = use(EssayContext);
  /** Null once the player has been closed. */
  const [start, setStart] = useState<SaleView | null>();
  if (start) return <RunPlayer board={board} title={title} firstView={start} onClose={() => setStart(null)} />;
  return (
    <div className="foot">
      <p>A solid booking has a ticket. A dashed one has none.</p>
      <button
        type="button"
        autoFocus={start === null}
        onClick={() => void api.getView({ board, moves: [] }).then(setStart, () => undefined)}
      >
        Play it move by move
      </button>
      <button type="button" className="primary" data-action="tryAnotherFix">
        Try another fix
      </button>
    </div>
  );
}
