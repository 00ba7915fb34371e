import { use, useRef, useState } from 'react';
import type { MoveId } from '../../../board/types.ts';
import type { SaleBoard } from '../../../content/essay/types.ts';
import type { SaleView } from '../../../workers/essay/protocol.ts';
import type { Scene } from '../../../workers/simulation/scene/types.ts';
import { EssayContext } from './context.ts';
import { prefersReducedMotion } from './reduced-motion.ts';

/** The same as `--travel-time` in essay.css. */
const TRAVEL_MS = 400;

type NextMoves = (moves: readonly MoveId[]) => readonly MoveId[] | Promise<readonly MoveId[]>;

interface Sale {
  /** While messages travel, this is still the position before their move. */
  readonly view: SaleView;
  readonly scene: Scene;
  /** Calls take effect in order, and each ends the animation of the previous one. */
  play(nextMoves: NextMoves): void;
}

export function useSale(board: SaleBoard, firstView: SaleView, onMove?: (view: SaleView) => void): Sale {
  const { api } = use(EssayContext);
  const [shown, setShown] = useState({ view: firstView, scene: firstView.scenes.at(-1)! });
  const latest = useRef({ moves: firstView.moves, queue: Promise.resolve(), callCount: 0 }).current;
  async function show(nextMoves: NextMoves, call: number): Promise<void> {
    const view = await api.getView({ board, moves: await nextMoves(latest.moves) });
    const isAnimated = view.moves.length > latest.moves.length && !prefersReducedMotion();
    latest.moves = view.moves;
    onMove?.(view);
    for (const scene of isAnimated ? view.scenes.slice(0, -1) : []) {
      if (call !== latest.callCount) break;
      setShown((old) => ({ view: old.view, scene }));
      await new Promise((resolve) => setTimeout(resolve, TRAVEL_MS));
    }
    setShown({ view, scene: view.scenes.at(-1)! });
  }
  function play(nextMoves: NextMoves): void {
    const call = ++latest.callCount;
    // The page reports a failed request, and the next one starts a new worker.
    latest.queue = latest.queue.then(() => show(nextMoves, call)).catch(() => undefined);
  }
  return { ...shown, play };
}
