import { type ReactNode, use, useEffect, useState } from 'react';
import type { MoveOption } from '../../../board/types.ts';
import type { Exercise, SaleBoard } from '../../../content/essay/types.ts';
import type { SaleView } from '../../../workers/essay/protocol.ts';
import { TargetContext, type TargetHandler } from '../../components/picture/parts/Target.tsx';
import { Banner } from './Banner.tsx';
import { BoardFrame } from './BoardFrame.tsx';
import { type BoardOutcomes, EssayContext } from './context.ts';
import { Markup } from './Markup.tsx';
import { SalePicture } from './SalePicture.tsx';
import { limitsText, movesText, resultText, ticketsToShow } from './text.ts';
import { useSale } from './use-sale.ts';

export interface PlayableBoardProps extends Exercise {
  readonly id: string;
  /** The first board is on the first screen, and says how to play. */
  readonly isFirst?: boolean;
}

function titleOf({ isRescue }: SaleBoard, view: SaleView): string {
  const [ticket] = ticketsToShow(view);
  const moves = movesText(view.moves.length);
  if (isRescue) return view.isSolved ? `Ana has her ticket, after ${moves}` : 'Get Ana her ticket.';
  if (view.isSolved) return `You sold seat ${ticket!.seat} twice, in ${moves}`;
  return ticket ? `${ticket.buyer} has seat\u00a01. Sell\u00a0it\u00a0again.` : 'Sell seat 1 twice.';
}

/** Each server has one button, so that the buttons stay in place. */
function serverButtons(board: SaleBoard, { scenes, options }: SaleView) {
  return scenes.at(-1)!.servers.map(({ id, role }) => {
    const action = (role !== 'leader' && board.actions.find((other) => other !== 'write')) || 'write';
    const move = `${action}-${id}`;
    const label =
      action === 'write' ? `Sell a seat at S${id}` : action === 'timeout' ? `S${id} stops waiting` : `Restart S${id}`;
    const obstacle =
      action === 'write' && role !== 'leader'
        ? 'Only a leader can sell a seat.'
        : `This board goes up to ${limitsText(board)}.`;
    const isPossible = options.some((option) => option.id === move && !option.disabledReason);
    return { move, label, obstacle: isPossible ? '' : obstacle };
  });
}

export function PlayableBoard({
  id,
  board,
  tip,
  isFirst,
  firstView,
}: PlayableBoardProps & { readonly firstView: SaleView }): ReactNode {
  const { api, boardMoves, boardOutcomes } = use(EssayContext);
  const recordFirstOutcome = (outcome: BoardOutcomes[string]): void =>
    boardOutcomes.setState((outcomes) => ({ [id]: outcomes[id] ?? outcome }));
  const { view, scene, play } = useSale(board, firstView, (next) => {
    boardMoves.setState({ [id]: next.moves });
    if (next.isSolved) recordFirstOutcome('unaided');
  });
  /** It replaces the status for as long as its view is shown. */
  const [note, setNote] = useState<{ readonly view: SaleView; readonly text: string } | null>(null);
  const [deadEnd, setDeadEnd] = useState<SaleView | null>(null);
  const [isGuided, setGuided] = useState(false);
  const { moves, isSolved } = view;
  useEffect(() => {
    if (moves.length === 0 || isSolved) return;
    void api.isDeadEnd({ board, moves }).then(
      (isDeadEnd) => isDeadEnd && setDeadEnd(view),
      () => undefined,
    );
  }, [api, board, view, moves, isSolved]);

  const makeMove = (move: MoveOption['id']): void => play((played) => [...played, move]);
  function showNextMove(): void {
    setGuided(true);
    recordFirstOutcome('helped');
    play(async (played) => {
      const solution = await api.solve({ board, moves: played });
      const keptCount = solution.findIndex((move, i) => move !== played[i]);
      return keptCount < 0 ? solution : solution.slice(0, keptCount + 1);
    });
  }
  function startAgain(): void {
    setGuided(false);
    play(() => []);
  }
  const handler: TargetHandler = {
    canPick: () => false,
    isPicked: () => false,
    pick: () => undefined,
    quickActionFor(target) {
      const option = view.options.find(
        ({ target: other }) =>
          target.kind === 'message' && other.kind === 'message' && other.message === target.message,
      );
      return option ? { verb: 'Deliver', run: () => makeMove(option.id) } : null;
    },
  };
  const warning = deadEnd === view ? ' **That is a dead end on this board.** Undo it.' : '';
  const status = note?.view === view ? note.text : moves.length === 0 ? tip : resultText(view) + warning;
  return (
    <BoardFrame label={`Board: ${tip}`} isBusy={scene !== view.scenes.at(-1)}>
      <Banner
        tone={!isSolved ? undefined : board.isRescue ? 'holds' : 'broken'}
        title={titleOf(board, view)}
        note={isSolved ? undefined : 'You control the network. A message arrives only if you select it.'}
        view={view}
        ticketSlots={board.isRescue ? 1 : 2}
      />
      {isFirst && moves.length === 0 && <p className="how">A copy arrives only if you tap it.</p>}
      <TargetContext value={handler}>
        <SalePicture scene={scene} isCompact={isFirst} />
      </TargetContext>
      <p className="status" role="status">
        <Markup text={status} />
      </p>
      <div className="moves">
        {isSolved ? (
          <p>{board.isRescue ? 'Sold, and only once.' : 'Now read on, and repair it.'}</p>
        ) : (
          serverButtons(board, view).map(({ move, label, obstacle }, i) => (
            <button
              key={i}
              type="button"
              aria-disabled={obstacle !== ''}
              onClick={() => (obstacle ? setNote({ view, text: obstacle }) : makeMove(move))}
            >
              {label}
            </button>
          ))
        )}
      </div>
      <button
        type="button"
        className="undo quiet"
        aria-disabled={moves.length === 0}
        onClick={() => play((played) => played.slice(0, -1))}
      >
        Undo
      </button>
      <button type="button" className={isSolved ? 'show' : 'show quiet'} onClick={isSolved ? startAgain : showNextMove}>
        {isSolved ? 'Start again' : isGuided ? 'Next move' : 'Show me'}
      </button>
    </BoardFrame>
  );
}
