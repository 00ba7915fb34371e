/** Bookmarks mark a moment on one branch, and are saved with the run. */
import type { SeekActions } from '../playback/seek.ts';
import type { Bookmark, RunState } from '../run/state.ts';
import { MAX_BOOKMARKS, trimBookmarkNote } from '../run/stored-run.ts';
import type { SliceStore } from '../slice.ts';
import type { BranchActions } from './branches.ts';

interface Dependencies {
  readonly store: SliceStore<RunState>;
  readonly seek: Pick<SeekActions, 'seekMoment'>;
  readonly branchActions: Pick<BranchActions, 'showBranch'>;
}

export function createBookmarks({ store, seek, branchActions }: Dependencies) {
  const { getState, setState, subscribe } = store;
  subscribe(({ branches, bookmarks }, previousState) => {
    if (branches === previousState.branches) return;
    const remainingBookmarks = bookmarks.filter(({ branch }) => branches.some(({ id }) => id === branch));
    if (remainingBookmarks.length < bookmarks.length) setState({ bookmarks: remainingBookmarks });
  });

  return {
    addBookmark(note = ''): void {
      const { branch, eventCount, currentTime, bookmarks } = getState();
      const id = Math.max(0, ...bookmarks.map((bookmark) => bookmark.id)) + 1;
      const newBookmark: Bookmark = {
        id,
        branch,
        moment: { events: eventCount, now: currentTime },
        note: trimBookmarkNote(note),
      };
      setState({ bookmarks: [...bookmarks, newBookmark].slice(-MAX_BOOKMARKS) });
    },
    renameBookmark(id: number, note: string): void {
      const bookmarks = getState().bookmarks.map((candidate) =>
        candidate.id === id ? { ...candidate, note: trimBookmarkNote(note) } : candidate,
      );
      setState({ bookmarks });
    },
    removeBookmark: (id: number): void =>
      setState({ bookmarks: getState().bookmarks.filter((candidate) => candidate.id !== id) }),
    goToBookmark(id: number): void {
      const { bookmarks, branch } = getState();
      const bookmark = bookmarks.find((candidate) => candidate.id === id);
      if (bookmark === undefined) return;
      if (bookmark.branch !== branch) branchActions.showBranch(bookmark.branch);
      seek.seekMoment(bookmark.moment);
    },
  };
}
