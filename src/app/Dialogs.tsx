import { lazy } from 'react';
import { actions, useStore, type State } from '../store/index.ts';
import { SearchWithActions } from './FoundActs.tsx';
import { shortcutRows, projectorShortcutRows } from './keyRows.ts';
import { ShortcutsDialog } from '../views/dialogs/Keys.tsx';
import { NewRunDialog } from '../views/dialogs/NewRun.tsx';
import { OperationDialog } from '../views/dialogs/Operation.tsx';
import { GoToTimeDialog } from '../views/dialogs/GoTo.tsx';
import { RunUntilDialog } from '../views/dialogs/RunUntil.tsx';
import { KeyEventsDialog } from '../views/dialogs/Stops.tsx';
import { MembershipChangeDialog } from '../views/dialogs/ChangeMembers.tsx';
import { ReadModesDialog } from '../views/dialogs/SixWays.tsx';
import { IntervalCheckDialog } from '../views/dialogs/Stretch.tsx';
import { BookmarksDialog } from '../views/dialogs/Bookmarks.tsx';
import { BranchesDialog } from '../views/dialogs/Branches.tsx';
import { QrCodeDialog } from '../views/share/CodeDialog.tsx';
import { ShareDialog } from '../views/share/ShareDialog.tsx';

/** Few visits need this dialog, so it is not loaded with the others. */
const HistoryDialog = lazy(() =>
  import('../views/history/HistoryDialog.tsx').then(({ HistoryDialog }) => ({ default: HistoryDialog })),
);

const dialogs = {
  search: SearchWithActions,
  newRun: NewRunDialog,
  write: OperationDialog,
  read: OperationDialog,
  goTo: GoToTimeDialog,
  runUntil: RunUntilDialog,
  stops: KeyEventsDialog,
  bookmarks: BookmarksDialog,
  branches: BranchesDialog,
  members: MembershipChangeDialog,
  sixWays: ReadModesDialog,
  stretch: IntervalCheckDialog,
  history: HistoryDialog,
  share: ShareDialog,
  code: QrCodeDialog,
};

const mac = /Mac|iPhone|iPad/.test(navigator.userAgent);
const rows = { page: shortcutRows(mac), presentation: projectorShortcutRows(mac) };

/** The dialog that is open. */
export function Dialogs({ dialog }: { readonly dialog: Exclude<State['dialog'], 'none'> }) {
  const presenting = useStore((state) => state.presenting);
  // The browser tells late that a dialog is closed: by then a quick hand may have opened the next one.
  const close = () => {
    if (useStore.getState().dialog === dialog) actions.openDialog('none');
  };
  if (dialog === 'keys') return <ShortcutsDialog rows={presenting ? rows.presentation : rows.page} onClose={close} />;
  const Open = dialogs[dialog];
  return <Open onClose={close} />;
}
