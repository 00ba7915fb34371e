/** The items of the cluster view's Tools menu. */
import { selectHasSidePanel } from '../../../components/clients/client-settings.ts';
import type { MenuItem } from '../../../kit/controls/Menu.tsx';
import { leaderOf } from '../../../../narration/index.ts';
import { actions, type State } from '../../../store/index.ts';
import { membershipCardText } from '../membership/text.ts';
import { stageText } from '../text.ts';

interface ToolMenuItem extends MenuItem {
  readonly onSelect: () => void;
}

/** A lesson and an embed each have one run that the user can't replace. */
export const selectOffersNewRun = ({ lesson, embedded }: State): boolean => lesson === null && !embedded;

/** Reports why a command was rejected. An empty message means that it succeeded. */
export const showRejection = (message: string): void => void (message !== '' && actions.showNotice(message));

/** With `holdsEverything`, the menu also has the actions that otherwise have their own buttons. */
export function toolMenuItems(state: State, holdsEverything: boolean): readonly ToolMenuItem[] {
  const { network, undoLabel, isWelcomeOpen } = state;
  const hasFaults =
    network.cuts.length > 0 || network.degradedLinks.length > 0 || network.clients.some(({ cutFrom }) => cutFrom);
  const dialogItem = (id: 'write' | 'read' | 'membershipChange' | 'newRun', shortcut?: string): ToolMenuItem => ({
    id,
    label: `${stageText[id]}…`,
    shortcut,
    onSelect: () => actions.openDialog(id),
  });
  const toolItem = (id: keyof typeof stageText.tool, shortcut: string): ToolMenuItem => ({
    id,
    label: stageText.tool[id],
    shortcut,
    onSelect: () => actions.setPointerTool(id),
  });
  const heal: ToolMenuItem = {
    id: 'healAll',
    label: stageText.healEverything,
    shortcut: 'H',
    disabledReason: hasFaults ? '' : stageText.nothingToHeal,
    onSelect: () => void actions.command('healAll', {}).then(showRejection),
  };
  const addServer: ToolMenuItem = {
    id: 'addServer',
    label: membershipCardText.add,
    disabledReason: leaderOf(state) === undefined ? stageText.needsLeader : '',
    onSelect: () => void actions.command('addServer', {}).then(showRejection),
  };
  const undo: ToolMenuItem = {
    id: 'undo',
    label: undoLabel || stageText.undo,
    disabledReason: undoLabel === '' ? stageText.nothingToUndo : '',
    onSelect: actions.undo,
  };
  const settingsItem = (id: keyof typeof stageText.settings): ToolMenuItem => ({
    id,
    label: stageText.settings[id],
    onSelect() {
      actions.closeWelcome();
      actions.openPanel(id);
    },
  });
  const offersRunItems = holdsEverything && !isWelcomeOpen;
  return [
    holdsEverything && dialogItem('write', 'W'),
    dialogItem('read', 'R'),
    holdsEverything && toolItem('partition', 'L'),
    toolItem('cut', 'K'),
    heal,
    addServer,
    toolItem('members', 'Shift + I'),
    ...(selectHasSidePanel(state)
      ? [dialogItem('membershipChange'), settingsItem('options'), settingsItem('network')]
      : []),
    offersRunItems && undo,
    offersRunItems && selectOffersNewRun(state) && dialogItem('newRun'),
  ].filter((item) => item !== false);
}
