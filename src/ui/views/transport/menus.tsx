/** The menus of the transport: ways through time and all that is too rarely wanted to have a button. All of it has a key as well. */
import { useState, type ReactNode } from 'react';
import { Button, icons } from '../../kit/controls/index.ts';
import { LazyMenu } from '../../kit/controls/lazy-popups.ts';
import type { MenuItem } from '../../kit/controls/Menu.tsx';
import { actions, type State, useStore } from '../../store/index.ts';
import styles from './Transport.module.css';
import { transportText } from './text.ts';

/** A thing that a menu offers, and what it does. */
interface Offer extends MenuItem {
  readonly act: () => void;
}

/** A button that opens a menu below it. The offers are asked for when it opens. */
function MenuButton(props: {
  readonly label: string;
  readonly className?: string | undefined;
  readonly offers: () => readonly Offer[];
  readonly children: ReactNode;
}) {
  const { label, className, offers, children } = props;
  const [open, setOpen] = useState<{ readonly items: readonly Offer[]; readonly x: number; readonly y: number }>();
  const close = () => setOpen(undefined);
  return (
    <>
      <Button
        className={className}
        aria-label={label}
        tip={label}
        aria-haspopup="menu"
        aria-expanded={open !== undefined}
        onClick={({ currentTarget }) => {
          const { left, bottom } = currentTarget.getBoundingClientRect();
          setOpen({ items: offers(), x: left, y: bottom + 4 });
        }}
      >
        {children}
      </Button>
      {open && (
        <LazyMenu
          label={label}
          items={open.items}
          at={open}
          onChoose={(id) => {
            close();
            open.items.find((item) => item.id === id)?.act();
          }}
          onClose={close}
        />
      )}
    </>
  );
}

/** On to what matters, and beside it whatever else leads through time. */
export const NextKeyEventButton = () => (
  <span className={styles.nextKey}>
    <Button aria-label={transportText.nextKey} tip={transportText.nextKey} onClick={actions.nextKeyEvent}>
      <icons.NextKeyEvent />
      <span className={styles.nextKeyName}>{transportText.nextKey}</span>
    </Button>
    <MenuButton label={transportText.otherMoves} className={styles.moves} offers={timeMenuItems}>
      <icons.Down />
    </MenuButton>
  </span>
);

/** Below this width the style sheet leaves out all that the menu then offers. */
const NARROW = 620;

function more() {
  const width = document.getElementById('transport')?.clientWidth ?? 0;
  return moreMenuItems(useStore.getState(), width < NARROW);
}

export const MoreButton = () => (
  <MenuButton label={transportText.more} className={styles.more} offers={more}>
    <icons.Dots />
  </MenuButton>
);

/** Other ways through time than the buttons in sight. */
export const timeMenuItems = (): readonly Offer[] => [
  offer('previousKey', 'Shift + ←', actions.previousKeyEvent),
  offer('nextMessage', 'Alt + Shift + →', actions.nextMessage),
  offer('previousMessage', 'Alt + Shift + ←', actions.previousMessage),
  offer('runUntil', 'Shift + G', () => actions.openDialog('runUntil')),
  offer('goTo', 'G', () => actions.openDialog('goTo')),
  offer('stops', '', () => actions.openDialog('keyEvents')),
];

/** What is too rarely wanted, or too wide for this window, to have a button. `narrow`: its steps alone have buttons. */
export function moreMenuItems(state: State, narrow: boolean): readonly Offer[] {
  const { branches, bookmarks, manual, dock, redoLabel } = state;
  return [
    ...(narrow ? timeMenuItems() : []),
    ...(narrow && manual ? [offer('random', '', actions.takeRandomEvent)] : []),
    {
      ...offer('redo', 'Ctrl + Shift + Z', actions.redo),
      label: redoLabel || transportText.offers.redo,
      unavailable: redoLabel === '' ? transportText.nothingToRedo : '',
    },
    dock === 'timeline'
      ? offer('spaceTime', 'E', () => actions.setDock('spaceTime'))
      : offer('toStage', 'E', () => actions.setDock('timeline')),
    offer('notes', 'Q', () => actions.openPanel('notes')),
    offer('bookmark', 'B', () => actions.addBookmark()),
    {
      ...offer('bookmarks', '', () => actions.openDialog('bookmarks')),
      unavailable: bookmarks.length === 0 ? transportText.noBookmarks : '',
    },
    {
      ...offer('branches', '', () => actions.openDialog('branches')),
      unavailable: branches.length < 2 ? transportText.noBranches : '',
    },
    manual
      ? offer('auto', '', () => void actions.command('setClock', { clock: 'auto' }))
      : offer('manual', '', takeTheClock),
    offer('ask', 'Shift + Q', () => actions.openModelChecker()),
    offer('lost', '', () => actions.openModelChecker({ question: { kind: 'committedLost' } })),
    offer('setLogs', 'Shift + E', () => actions.setPage('logEditor')),
    offer('sameSeed', '', actions.sameSeedAgain),
    offer('newSeed', '', actions.newSeed),
  ];
}

/** From then on the events begin with what can happen next. */
function takeTheClock(): void {
  void actions.command('setClock', { clock: 'manual' });
  actions.setPanelTab('events');
}

function offer(id: keyof typeof transportText.offers, key: string, act: () => void): Offer {
  return { id, label: transportText.offers[id], key: key === '' ? undefined : key, act };
}
