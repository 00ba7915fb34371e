/** Opens the pages that cover the run, such as the library. A playing run pauses until the user returns to it. */
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import type { ModelCheckPreset, ViewState } from '../view/state.ts';
import type { Player } from './player.ts';

export interface PageActions {
  setPage(page: ViewState['page']): void;
  /** Opens the model checker's page. */
  openModelChecker(preset?: ModelCheckPreset): void;
}

interface Dependencies {
  readonly store: SliceStore<ViewState & RunState>;
  readonly player: Pick<Player, 'play' | 'pause'>;
}

export function createPages({ store, player }: Dependencies): PageActions {
  /** Set if a page covered the run while it was playing. The run resumes only if it hasn't jumped since. */
  let pausedAt: Pick<RunState, 'historyVersion' | 'jumpCount'> | null = null;

  function setPage(page: ViewState['page']): void {
    const { playing, historyVersion, jumpCount, page: previousPage } = store.getState();
    if (page === 'run') {
      if (pausedAt?.historyVersion === historyVersion && pausedAt.jumpCount === jumpCount) player.play();
      pausedAt = null;
    } else if (playing) {
      pausedAt = { historyVersion, jumpCount };
      player.pause();
    } else if (previousPage === 'run') pausedAt = null;
    store.setState({ page, quizPreset: null });
  }

  return {
    setPage,
    openModelChecker(preset = {}) {
      // A new object makes an open page run the same query again.
      store.setState({ modelCheckPreset: { ...preset } });
      setPage('modelChecker');
    },
  };
}
