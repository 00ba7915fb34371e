import { type ReactNode, use, useEffect, useState } from 'react';
import type { SaleBoard } from '../../../content/essay/types.ts';
import type { SaleReplay } from '../../../workers/essay/protocol.ts';
import { Banner } from './Banner.tsx';
import { EssayContext, type EssayEnvironment } from './context.ts';
import { Markup } from './Markup.tsx';
import { Lists } from './SalePicture.tsx';
import { movesText } from './text.ts';

export interface FixReplayProps {
  /** The id of the board whose moves are replayed. */
  readonly id: string;
  readonly board: SaleBoard;
  readonly fixedBoard: SaleBoard;
  readonly fixName: string;
  readonly holds: boolean;
}

type Replay = SaleReplay & { readonly isOwn: boolean };

/** Until the reader has won the board, its solution stands in for their moves. */
export async function loadReplay(
  { id, board, fixedBoard }: FixReplayProps,
  { api, boardMoves }: EssayEnvironment,
): Promise<Replay> {
  const ownMoves = boardMoves.getState()[id] ?? [];
  const { isSolved: isOwn, moves } = await api.getView({ board, moves: ownMoves });
  return { ...(await api.replay({ board, fixedBoard, moves: isOwn ? moves : board.solution })), isOwn };
}

/** Plays the reader's attack against a fix. */
export function FixReplay({ firstReplay, ...props }: FixReplayProps & { readonly firstReplay: Replay }): ReactNode {
  const environment = use(EssayContext);
  const [{ before, after, effect, isOwn }, setReplay] = useState(firstReplay);
  const { id, fixName, holds } = props;
  useEffect(() =>
    environment.boardMoves.subscribe((now, old) => {
      if (now[id] !== old[id])
        void loadReplay(props, environment).then(
          (replay) => replay.isOwn && setReplay(replay),
          () => undefined,
        );
    }),
  );
  const whose = isOwn ? 'your' : 'the';
  const verdict = after.isSolved
    ? `**Fix ${fixName} does not stop ${whose} attack.**`
    : `**Fix ${fixName} stops ${whose} attack.** Move ${effect.moves.length} now goes differently: ${effect.result}`;
  if (!holds)
    return (
      <p>
        <Markup text={`${verdict} Now it is the checker’s turn.`} />
      </p>
    );
  const count = before.moves.length;
  const isCutShort = after.moves.length < count;
  return (
    <>
      <p>
        <Markup text={verdict} />
      </p>
      <div className="frame comparison">
        <div>
          <Banner
            tone="broken"
            title={isOwn ? `Your ${movesText(count)}` : 'The attack'}
            note="without the fix"
            view={before}
          />
          <Lists scene={before.scenes.at(-1)!} />
        </div>
        <div>
          <Banner
            tone="holds"
            title="With the fix"
            note={isCutShort ? 'the same moves, as far as they go' : 'the same moves'}
            view={after}
          />
          <Lists scene={after.scenes.at(-1)!} />
        </div>
      </div>
    </>
  );
}
