/** Bookmarks mark a moment on one branch, and are saved with the run. */
import type { SeekActions } from '../playback/seek.ts';
import type { Bookmark, RunState } from '../run/state.ts';
import { MAX_BOOKMARKS, trimBookmarkNote } from '../run/stored-run.ts';
import type { SliceStore } from '../slice.ts';
import type { BranchActions } from './branches.ts';

export interface BookmarkActions {
  addBookmark(note?: string): void;
  renameBookmark(id: number, note: string): void;
  removeBookmark(id: number): void;
  goToBookmark(id: number): void;
}

interface Dependencies {
  readonly store: SliceStore<RunState>;
  readonly seek: Pick<SeekActions, 'seekMoment'>;
  readonly branchActions: Pick<BranchActions, 'showBranch'>;
}

export function createBookmarks({ store, seek, branchActions }: Dependencies): BookmarkActions {
  const { getState, setState, subscribe } = store;
  subscribe(({ branches, bookmarks }, before) => {
    if (branches === before.branches) return;
    const kept = bookmarks.filter(({ branch }) => branches.some(({ id }) => id === branch));
    if (kept.length < bookmarks.length) setState({ bookmarks: kept });
  });

  return {
    addBookmark(note = '') {
      const { branch, events, clock, bookmarks } = getState();
      const id = Math.max(0, ...bookmarks.map((bookmark) => bookmark.id)) + 1;
      const added: Bookmark = { id, branch, moment: { events, now: clock }, note: trimBookmarkNote(note) };
      setState({ bookmarks: [...bookmarks, added].slice(-MAX_BOOKMARKS) });
    },
    renameBookmark(id, note) {
      const bookmarks = getState().bookmarks.map((existing) =>
        existing.id === id ? { ...existing, note: trimBookmarkNote(note) } : existing,
      );
      setState({ bookmarks });
    },
    removeBookmark: (id) => setState({ bookmarks: getState().bookmarks.filter((existing) => existing.id !== id) }),
    goToBookmark(id) {
      const { bookmarks, branch } = getState();
      const bookmark = bookmarks.find((existing) => existing.id === id);
      if (bookmark === undefined) return;
      if (bookmark.branch !== branch) branchActions.showBranch(bookmark.branch);
      seek.seekMoment(bookmark.moment);
    },
  };
}
