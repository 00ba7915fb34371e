/** The menus of the playback controls, for navigation and for actions that are too rare to have a button. */
import { useState, type ReactNode } from 'react';
import { Button, icons } from '../../kit/controls/index.ts';
import { LazyMenu } from '../../kit/controls/lazy-popups.ts';
import type { MenuItem } from '../../kit/controls/Menu.tsx';
import { actions, type State, useStore } from '../../store/index.ts';
import styles from './Transport.module.css';
import { transportText } from './text.ts';

interface ActionItem extends MenuItem {
  readonly onSelect: () => void;
}

/** A button that opens a menu below it. `getItems` is called each time the menu opens. */
function MenuButton(props: {
  readonly label: string;
  readonly className?: string | undefined;
  readonly getItems: () => readonly ActionItem[];
  readonly children: ReactNode;
}) {
  const { label, className, getItems, children } = props;
  const [openMenu, setOpenMenu] = useState<{
    readonly items: readonly ActionItem[];
    readonly x: number;
    readonly y: number;
  }>();
  const close = () => setOpenMenu(undefined);
  return (
    <>
      <Button
        className={className}
        aria-label={label}
        tooltip={label}
        aria-haspopup="menu"
        aria-expanded={openMenu !== undefined}
        onClick={({ currentTarget }) => {
          const { left, bottom } = currentTarget.getBoundingClientRect();
          setOpenMenu({ items: getItems(), x: left, y: bottom + 4 });
        }}
      >
        {children}
      </Button>
      {openMenu && (
        <LazyMenu
          label={label}
          items={openMenu.items}
          position={openMenu}
          onChoose={(id) => {
            close();
            openMenu.items.find((item) => item.id === id)?.onSelect();
          }}
          onClose={close}
        />
      )}
    </>
  );
}

/** The "Next key event" button, with a menu of the other ways to move through time. */
export const NextKeyEventButton = () => (
  <span className={styles.nextKey}>
    <Button aria-label={transportText.nextKeyEvent} tooltip={transportText.nextKeyEvent} onClick={actions.nextKeyEvent}>
      <icons.NextKeyEvent />
      <span className={styles.nextKeyName}>{transportText.nextKeyEvent}</span>
    </Button>
    <MenuButton label={transportText.moreNavigation} className={styles.navigationMenu} getItems={timeMenuItems}>
      <icons.ChevronDown />
    </MenuButton>
  </span>
);

/** Below this width in pixels, the style sheet hides some buttons, so the More menu lists their actions. */
const NARROW_WIDTH = 620;

function currentMoreItems() {
  const width = document.getElementById('transport')?.clientWidth ?? 0;
  return moreMenuItems(useStore.getState(), width < NARROW_WIDTH);
}

export const MoreButton = () => (
  <MenuButton label={transportText.more} className={styles.more} getItems={currentMoreItems}>
    <icons.Dots />
  </MenuButton>
);

/** Returns the ways to move through time that have no button. */
export const timeMenuItems = (): readonly ActionItem[] => [
  menuItem('previousKey', 'Shift + ←', actions.previousKeyEvent),
  menuItem('nextMessage', 'Alt + Shift + →', actions.goToNextMessageArrival),
  menuItem('previousMessage', 'Alt + Shift + ←', actions.goToPreviousMessageArrival),
  menuItem('runUntil', 'Shift + G', () => actions.openDialog('runUntil')),
  menuItem('goTo', 'G', () => actions.openDialog('goToTime')),
  menuItem('stops', '', () => actions.openDialog('keyEvents')),
];

/** Returns the items of the More menu. If `narrow`, it also includes the actions whose buttons are hidden. */
export function moreMenuItems(state: State, narrow: boolean): readonly ActionItem[] {
  const { branches, bookmarks, isManualClock, historyView, redoLabel } = state;
  return [
    ...(narrow ? timeMenuItems() : []),
    ...(narrow && isManualClock ? [menuItem('random', '', actions.takeRandomEvent)] : []),
    {
      ...menuItem('redo', 'Ctrl + Shift + Z', actions.redo),
      label: redoLabel || transportText.menuItems.redo,
      disabledReason: redoLabel === '' ? transportText.nothingToRedo : '',
    },
    historyView === 'timeline'
      ? menuItem('spaceTime', 'E', () => actions.setHistoryView('spaceTime'))
      : menuItem('toStage', 'E', () => actions.setHistoryView('timeline')),
    menuItem('notes', 'Q', () => actions.openPanel('notes')),
    menuItem('bookmark', 'B', () => actions.addBookmark()),
    {
      ...menuItem('bookmarks', '', () => actions.openDialog('bookmarks')),
      disabledReason: bookmarks.length === 0 ? transportText.noBookmarks : '',
    },
    {
      ...menuItem('branches', '', () => actions.openDialog('branches')),
      disabledReason: branches.length < 2 ? transportText.noBranches : '',
    },
    isManualClock
      ? menuItem('auto', '', () => void actions.command('setClock', { clock: 'auto' }))
      : menuItem('manual', '', switchToManualClock),
    menuItem('ask', 'Shift + Q', () => actions.openModelChecker()),
    menuItem('lost', '', () => actions.openModelChecker({ question: { kind: 'committedEntryLost' } })),
    menuItem('setLogs', 'Shift + E', () => actions.setPage('logEditor')),
    menuItem('sameSeed', '', actions.restartWithSameSeed),
    menuItem('newSeed', '', actions.restartWithNewSeed),
  ];
}

/** Also selects the Events tab, which lists the possible next events. */
function switchToManualClock(): void {
  void actions.command('setClock', { clock: 'manual' });
  actions.openPanel('events');
}

function menuItem(id: keyof typeof transportText.menuItems, key: string, onSelect: () => void): ActionItem {
  return { id, label: transportText.menuItems[id], shortcut: key === '' ? undefined : key, onSelect };
}
