/** Keys in front of a class: those of the page that act on the picture, and what a lecturer needs beside them. */
import { actions, useStore, type State } from '../../store/index.ts';
import { pollChoicesFor } from '../../../content/lessons/poll-choices.ts';
import { choiceOfDigit } from '../../views/projector/choices.ts';
import { toggleProjectorLogs } from '../../views/projector/logs-visibility.ts';
import { overrideShortcut, shortcutsInGroup, shortcutsExcept, type Shortcut } from './shortcuts.ts';
import { expectSecondWindow } from '../../views/projector/screen.ts';

const labels = { returning: 'Press End to return to the question.' } as const;

const askedNow = ({ lesson }: State) =>
  lesson?.position.phase === 'asking' ? (lesson.lesson.steps[lesson.position.step]?.question ?? null) : null;

/** Nothing lies over the picture, and nothing is selected. */
const rests = ({ projectorWhy, pointer, spotlight, selection, search }: State): boolean =>
  !projectorWhy && pointer === null && !spotlight && !search && selection.kind === 'none';

/** Leaves what lies on top: the blank screen, a dialog, Why?, the ring, the spotlight, the selection, then the presentation. */
export function closeTopLayer(): void {
  const { blank, dialog, projectorWhy, pointer, spotlight, tool, selection, search } = useStore.getState();
  if (blank) actions.setBlank(false);
  else if (dialog !== 'none') actions.openDialog('none');
  else if (projectorWhy) actions.setProjectorWhy(false);
  else if (pointer !== null) actions.setPointer(null);
  else if (spotlight) actions.setSpotlight(false);
  else if (search) actions.cancelSearch();
  else if (tool !== 'select') actions.setTool('select');
  else if (selection.kind !== 'none') actions.select({ kind: 'none' });
  else actions.leavePresentation();
}

/** The window with the notes; why it cannot be opened is said in the presentation. */
export async function openNotesWindow(): Promise<void> {
  expectSecondWindow();
  const problem = await actions.openNotesWindow();
  if (problem !== '') actions.showNotice(problem);
}

/** What the presentation has beside the page; the list of keys shows them. */
export const projectorOnlyShortcuts: readonly Shortcut[] = shortcutsInGroup('presentation', [
  { chords: ['PageDown'], does: 'presentNext', run: actions.presentNext },
  { chords: ['PageUp'], does: 'presentPrevious', run: actions.presentPrevious },
  { chords: ['.', 'B'], does: 'blank', run: () => actions.setBlank(true) },
  { chords: ['Q'], does: 'laser', run: ({ state }) => actions.setPointer(state.pointer === null ? 'follows' : null) },
  { chords: ['Z'], does: 'spotlight', run: ({ state }) => actions.setSpotlight(!state.spotlight) },
  { chords: ['A'], does: 'presentationCode', run: () => actions.openDialog('qrCode') },
  { chords: ['G'], does: 'presentationLogs', run: toggleProjectorLogs },
  { chords: ['Y'], does: 'presentationWhy', run: ({ state }) => actions.setProjectorWhy(!state.projectorWhy) },
  {
    chords: ['U'],
    does: 'takeBack',
    run: ({ state }) => {
      if (askedNow(state) === null || !actions.undoLastHand()) actions.undo();
    },
  },
  { chords: ['V'], does: 'typeHands', run: ({ state }) => askedNow(state) && actions.setTypingHands(true) },
  { chords: ['Enter'], does: 'reveal', run: ({ state }) => askedNow(state) && actions.revealAnswer() },
  { chords: ['Shift+N'], does: 'notes', run: () => void openNotesWindow() },
  // Many clickers send it to begin: it must not load the page anew.
  { chords: ['F5', 'Shift+F5'], does: 'stay', run: ({ state }) => rests(state) || closeTopLayer() },
  {
    chords: ['F', 'Esc'],
    does: 'leavePresentation',
    run: ({ chord }) => (chord === 'F' ? actions.leavePresentation() : closeTopLayer()),
  },
]);

const taken = new Set(projectorOnlyShortcuts.flatMap(({ chords }) => chords));
/** Without those that open or turn what is not in the presentation, and without the chords that mean something else here. */
const sharedShortcuts = shortcutsExcept(
  ['goTo', 'runUntil', 'bookmark', 'bookmarks', 'follow', 'card', 'menu'],
  ['spaceTime', 'code', 'say', 'keys'],
)
  .map((key) => ({ ...key, chords: key.chords.filter((chord) => !taken.has(chord)) }))
  .filter(({ chords }) => chords.length > 0)
  // While hands are counted a digit is a hand for the answer of that number.
  .map(
    overrideShortcut(['server'], (pressed, select) => {
      const asked = askedNow(pressed.state);
      if (asked === null) return select(pressed);
      const option = choiceOfDigit(pollChoicesFor(asked.prompt, pressed.state.size), pressed.chord);
      if (option >= 0) actions.countHand(option);
    }),
  )
  // Whoever goes to the start while a question is open is told how the moment it is about is had again.
  .map(
    overrideShortcut(['start'], (pressed, goToStart) => {
      goToStart(pressed);
      if (askedNow(pressed.state) !== null) actions.showNotice(labels.returning);
    }),
  );

export const projectorShortcuts: readonly Shortcut[] = [...projectorOnlyShortcuts, ...sharedShortcuts];
