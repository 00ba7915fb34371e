/** The items of the playback controls' menu: actions that are too rare for a button, or whose button doesn't fit. */
import type { MenuItem } from '../../kit/controls/Menu.tsx';
import { actions, selectShowsTeacherTools, type State } from '../../store/index.ts';
import { zoomTimelineAtPlayhead } from '../../store/viewports/timeline.ts';
import { currentSpeedChoice, speedChoices } from './speed-choices.ts';
import { playbackText } from './text.ts';
import {
  selectIsRunControlledByLesson,
  selectIsWaitingForEventChoice,
  type VisibleControls,
} from './visible-controls.ts';

export interface PlaybackMenuItem extends MenuItem {
  readonly onSelect: () => void;
}

export interface MenuContext {
  /** Which controls have their own button, and therefore need no menu item. */
  readonly visible: VisibleControls;
  readonly isTimelineOpen: boolean;
  /** Replaces the menu with the list of speeds. */
  readonly openSpeedMenu: () => void;
}

const NO_SHORTCUT = '';
const ZOOM_IN = -1;
const ZOOM_OUT = 1;

export function playbackMenuItems(state: State, context: MenuContext): readonly PlaybackMenuItem[] {
  const { visible, isTimelineOpen, openSpeedMenu } = context;
  const isWaitingForChoice = selectIsWaitingForEventChoice(state);
  const showsSpaceTime = state.historyView === 'spaceTime';
  const speed = {
    id: 'speed',
    label: playbackText.chooseSpeed(currentSpeedChoice(state).label),
    onSelect: openSpeedMenu,
  };
  const timeline = menuItem(isTimelineOpen ? 'hideTimeline' : 'showTimeline', NO_SHORTCUT, () =>
    actions.setTimelineExpanded(!isTimelineOpen),
  );
  const viewItems = [
    ...(visible.speed || isWaitingForChoice ? [] : [speed]),
    ...(visible.timeline || showsSpaceTime ? [] : [timeline]),
    ...(isTimelineOpen && !showsSpaceTime ? zoomItems() : []),
    showsSpaceTime
      ? menuItem('backToCluster', 'E', () => actions.setHistoryView('timeline'))
      : menuItem('spaceTime', 'E', () => actions.setHistoryView('spaceTime')),
  ];
  if (selectIsRunControlledByLesson(state)) return viewItems;
  return [
    ...(isWaitingForChoice && !visible.randomEvent
      ? [menuItem('randomEvent', NO_SHORTCUT, actions.takeRandomEvent)]
      : []),
    ...(visible.nextKeyEvent ? [] : [menuItem('nextKeyEvent', 'Shift + →', actions.nextKeyEvent)]),
    ...viewItems,
    menuItem('quorumTally', NO_SHORTCUT, () => actions.openDialog('quorumTally')),
    ...navigationItems(),
    ...(showsSpaceTime ? [undoItem(state)] : []),
    ...editingItems(state),
    ...(selectShowsTeacherTools(state)
      ? [menuItem('assignment', NO_SHORTCUT, () => actions.setPage('assignments'))]
      : []),
  ];
}

export const speedMenuItems = (state: State): readonly PlaybackMenuItem[] =>
  speedChoices(state.isManualClock).map(({ value, label, choose }) => ({
    id: value,
    label: value === currentSpeedChoice(state).value ? playbackText.currentSpeed(label) : label,
    onSelect: choose,
  }));

const zoomItems = (): readonly PlaybackMenuItem[] => [
  menuItem('zoomIn', 'Z', () => zoomTimelineAtPlayhead(ZOOM_IN)),
  menuItem('zoomOut', 'Shift + Z', () => zoomTimelineAtPlayhead(ZOOM_OUT)),
];

const navigationItems = (): readonly PlaybackMenuItem[] => [
  menuItem('previousKeyEvent', 'Shift + ←', actions.previousKeyEvent),
  menuItem('nextMessage', 'Alt + Shift + →', actions.goToNextMessageArrival),
  menuItem('previousMessage', 'Alt + Shift + ←', actions.goToPreviousMessageArrival),
  menuItem('runUntil', 'Shift + G', () => actions.openDialog('runUntil')),
  menuItem('goToTime', 'G', () => actions.openDialog('goToTime')),
  menuItem('keyEvents', NO_SHORTCUT, () => actions.openDialog('keyEvents')),
];

/** The menu offers Undo while the space-time diagram replaces the cluster view, which has the Undo button. */
const undoItem = ({ undoLabel }: State): PlaybackMenuItem => ({
  ...menuItem('undo', 'Ctrl + Z', actions.undo),
  label: undoLabel || playbackText.menuItems.undo,
  disabledReason: undoLabel === '' ? playbackText.nothingToUndo : '',
});

const editingItems = ({ branches, bookmarks, isManualClock, redoLabel }: State): readonly PlaybackMenuItem[] => [
  {
    ...menuItem('redo', 'Ctrl + Shift + Z', actions.redo),
    label: redoLabel || playbackText.menuItems.redo,
    disabledReason: redoLabel === '' ? playbackText.nothingToRedo : '',
  },
  menuItem('notes', 'Q', () => actions.openPanel('notes')),
  menuItem('bookmark', 'B', () => actions.addBookmark()),
  {
    ...menuItem('bookmarks', NO_SHORTCUT, () => actions.openDialog('bookmarks')),
    disabledReason: bookmarks.length === 0 ? playbackText.noBookmarks : '',
  },
  {
    ...menuItem('branches', NO_SHORTCUT, () => actions.openDialog('branches')),
    disabledReason: branches.length < 2 ? playbackText.noBranches : '',
  },
  isManualClock
    ? menuItem('automaticClock', NO_SHORTCUT, () => void actions.command('setClock', { clock: 'auto' }))
    : menuItem('manualClock', NO_SHORTCUT, switchToManualClock),
];

/** Lets the user choose every event from now on, and opens the Events tab, which lists the possible next events. */
function switchToManualClock(): void {
  void actions.command('setClock', { clock: 'manual' });
  actions.openPanel('events');
}

function menuItem(id: keyof typeof playbackText.menuItems, shortcut: string, onSelect: () => void): PlaybackMenuItem {
  return { id, label: playbackText.menuItems[id], shortcut: shortcut === NO_SHORTCUT ? undefined : shortcut, onSelect };
}
