/** The text of the playback controls. */
import { formatDuration } from '../../../narration/core/numbers.ts';

export const transportText = {
  transport: 'Playback controls',
  play: 'Play',
  pause: 'Pause',
  step: 'Step forward one event',
  stepBack: 'Step back one event',
  nextKeyEvent: 'Next key event',
  moreNavigation: 'More ways to navigate',
  speed: 'Speed',
  auto: 'Auto',
  speedMultiplier: (speed: number) => `${speed}×`,
  /** The actual speed, and the requested speed if the simulation can't keep up with it. */
  actualSpeed: (speed: number, requestedSpeed: number | null) =>
    requestedSpeed === null ? `${round(speed)}×` : `${round(speed)}× of ${requestedSpeed}×`,
  undo: 'Undo',
  nothingToUndo: 'Nothing to undo',
  nothingToRedo: 'Nothing to redo',

  randomChoice: 'Random event',
  choose: 'Choose what happens next',
  deliver: 'Deliver selected message',
  commandAt: (label: string, server: number) => `${label}: S${server}`,
  clock: 'Clock',
  automaticClock: 'Automatic clock',
  manualClock: 'Manual clock',
  spaceTime: 'Space-time ↑',
  backToCluster: 'Back to cluster ↓',
  more: 'More',
  searched: (span: number) => `${formatDuration(span)} searched`,
  cancel: 'Cancel',
  noBookmarks: 'You haven’t added any bookmarks yet.',
  noBranches: 'To create a branch, rewind and then take an action.',
  menuItems: {
    redo: 'Redo',
    previousKey: 'Previous key event',
    nextMessage: 'Next message',
    previousMessage: 'Previous message',
    runUntil: 'Run until…',
    goTo: 'Go to time…',
    stops: 'Choose key events…',
    spaceTime: 'Space-time',
    toStage: 'Back to cluster',
    notes: 'Add a note or question…',
    bookmark: 'Add a bookmark',
    bookmarks: 'Bookmarks…',
    branches: 'Branches…',
    manual: 'Manual clock: you choose every event',
    auto: 'Automatic clock: time advances by itself',
    random: 'Random event',
    ask: 'Model checker',
    lost: 'Can a committed entry be lost?',
    setLogs: 'Log editor',
    sameSeed: 'Rerun with the same seed',
    newSeed: 'New seed',
  },
} as const;

/** Rounds to two significant digits: 0.0512 is 0.051, 19.8 is 20. */
function round(speed: number): number {
  return Number(speed.toPrecision(2));
}
