/** Switches between the Playground and the other pages. A playing run pauses until the user returns to it. */
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import type { ModelCheckPreset, ViewState } from '../view/state.ts';
import type { Player } from './player.ts';

export interface PageActions {
  /** `section` is a lowercase id, such as a topic on Learn. */
  setPage(page: ViewState['page'], section?: string): void;
  /** Records the section that a page chose by itself, so that Back, a reload and Share lead to the same one. */
  setDefaultSection(section: string): void;
  /** Records the logs on the log puzzle page, for its URL. */
  setLogPuzzle(puzzle: ViewState['logPuzzle']): void;
  /** Records the query whose result the model checker shows, for its URL. */
  setShownModelCheck(query: ViewState['shownModelCheck']): void;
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

  // A presentation shows the run, whichever page it was started from.
  store.subscribe(({ presenting, page }, previousState) => {
    if (presenting && !previousState.presenting && page !== 'run') store.setState({ page: 'run' });
  });

  store.subscribe(({ page, hasVisitedTeach }) => {
    if (!hasVisitedTeach && (page === 'teach' || page === 'assignments')) store.setState({ hasVisitedTeach: true });
  });

  function setPage(page: ViewState['page'], pageSection = ''): void {
    const { playing, historyVersion, jumpCount, page: previousPage } = store.getState();
    if (page === 'run') {
      if (pausedAt?.historyVersion === historyVersion && pausedAt.jumpCount === jumpCount) player.play();
      pausedAt = null;
    } else if (playing) {
      pausedAt = { historyVersion, jumpCount };
      player.pause();
    } else if (previousPage === 'run') pausedAt = null;
    store.setState({ page, pageSection, isDefaultSection: false, quizPreset: null });
  }

  return {
    setPage,
    setDefaultSection: (pageSection) => store.setState({ pageSection, isDefaultSection: true }),
    setLogPuzzle: (logPuzzle) => store.setState({ logPuzzle }),
    setShownModelCheck: (shownModelCheck) => store.setState({ shownModelCheck }),
    openModelChecker(preset = {}) {
      // A new object makes an open page run the same query again.
      store.setState({ modelCheckPreset: { ...preset }, shownModelCheck: null });
      setPage('modelChecker');
    },
  };
}
