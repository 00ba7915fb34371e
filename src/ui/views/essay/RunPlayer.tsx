import type { ReactNode } from 'react';
import type { SaleBoard } from '../../../content/essay/types.ts';
import type { SaleView } from '../../../workers/essay/protocol.ts';
import { Banner } from './Banner.tsx';
import { BoardFrame } from './BoardFrame.tsx';
import { Markup } from './Markup.tsx';
import { SalePicture } from './SalePicture.tsx';
import { resultText } from './text.ts';
import { useSale } from './use-sale.ts';

interface Props {
  readonly board: SaleBoard;
  readonly title: string;
  readonly firstView: SaleView;
  readonly onClose?: () => void;
}

/** Steps through a board's solution. */
export function RunPlayer({ board, title, firstView, onClose }: Props): ReactNode {
  const { view, scene, play } = useSale(board, firstView);
  const { solution } = board;
  const count = view.moves.length;
  const isAtEnd = count === solution.length;
  return (
    <BoardFrame label={title} isBusy={scene !== view.scenes.at(-1)} scrollsIntoView={onClose !== undefined}>
      <Banner
        tone={view.isSolved ? 'broken' : undefined}
        title={title}
        note={`Move ${count} of ${solution.length}`}
        view={view}
        ticketSlots={2}
      />
      <SalePicture scene={scene} />
      <p className="status" role="status">
        <Markup text={count === 0 ? 'This is the start.' : resultText(view)} />
      </p>
      <div className="moves">
        <button type="button" aria-disabled={count === 0} onClick={() => play((played) => played.slice(0, -1))}>
          Back
        </button>
        <button
          type="button"
          className="primary"
          autoFocus={onClose !== undefined}
          onClick={() => play((played) => solution.slice(0, isAtEnd ? 0 : played.length + 1))}
        >
          {isAtEnd ? 'Play from the start' : 'Next move'}
        </button>
      </div>
      {onClose && (
        <button type="button" className="show quiet" onClick={onClose}>
          Close
        </button>
      )}
    </BoardFrame>
  );
}
