import { lazy } from 'react';
import { actions, useStore, type State } from '../store/index.ts';
import { FoundActs } from './FoundActs.tsx';
import { keyRows, presentationRows } from './keyRows.ts';
import { Keys } from '../views/dialogs/Keys.tsx';
import { NewRun } from '../views/dialogs/NewRun.tsx';
import { Operation } from '../views/dialogs/Operation.tsx';
import { GoTo } from '../views/dialogs/GoTo.tsx';
import { RunUntil } from '../views/dialogs/RunUntil.tsx';
import { Stops } from '../views/dialogs/Stops.tsx';
import { ChangeMembers } from '../views/dialogs/ChangeMembers.tsx';
import { SixWays } from '../views/dialogs/SixWays.tsx';
import { Stretch } from '../views/dialogs/Stretch.tsx';
import { Bookmarks } from '../views/dialogs/Bookmarks.tsx';
import { Branches } from '../views/dialogs/Branches.tsx';
import { CodeDialog } from '../views/share/CodeDialog.tsx';
import { ShareDialog } from '../views/share/ShareDialog.tsx';

/** Few visits need this dialog, so it is not loaded with the others. */
const HistoryDialog = lazy(() =>
  import('../views/history/HistoryDialog.tsx').then(({ HistoryDialog }) => ({ default: HistoryDialog })),
);

const dialogs = {
  search: FoundActs,
  newRun: NewRun,
  write: Operation,
  read: Operation,
  goTo: GoTo,
  runUntil: RunUntil,
  stops: Stops,
  bookmarks: Bookmarks,
  branches: Branches,
  members: ChangeMembers,
  sixWays: SixWays,
  stretch: Stretch,
  history: HistoryDialog,
  share: ShareDialog,
  code: CodeDialog,
};

const mac = /Mac|iPhone|iPad/.test(navigator.userAgent);
const rows = { page: keyRows(mac), presentation: presentationRows(mac) };

/** The dialog that is open. */
export function Dialogs({ dialog }: { readonly dialog: Exclude<State['dialog'], 'none'> }) {
  const presenting = useStore((state) => state.presenting);
  // The browser tells late that a dialog is closed: by then a quick hand may have opened the next one.
  const close = () => {
    if (useStore.getState().dialog === dialog) actions.openDialog('none');
  };
  if (dialog === 'keys') return <Keys rows={presenting ? rows.presentation : rows.page} onClose={close} />;
  const Open = dialogs[dialog];
  return <Open onClose={close} />;
}
