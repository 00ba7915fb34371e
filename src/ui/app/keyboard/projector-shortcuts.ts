/**
 * The shortcuts of the projector view: the normal ones that control the run, plus the presenter's own.
 *
 * A hand is one student's vote in a class poll. `pointerRing` is a ring that highlights the mouse pointer, and
 * `timeSearch` is a search in progress for a later or earlier event, such as "Run until".
 */
import { actions, useStore, type State } from '../../store/index.ts';
import { pollChoicesFor } from '../../../content/lessons/poll-choices.ts';
import { choiceOfDigit } from '../../views/projector/choices.ts';
import { toggleProjectorLogs } from '../../views/projector/logs-visibility.ts';
import { overrideShortcut, shortcutsInGroup, shortcutsExcept, type Shortcut } from './shortcuts.ts';
import { expectSecondWindow } from '../../views/projector/screen.ts';

const labels = { returnToQuestion: 'Press End to return to the question.' } as const;

/** Returns the lesson question that is waiting for an answer, or null if there is none. */
const getOpenQuestion = ({ lesson }: State) =>
  lesson?.position.phase === 'asking' ? (lesson.lesson.steps[lesson.position.step]?.question ?? null) : null;

/** Whether no overlay, search or selection is active. */
const hasNothingToClose = ({
  isProjectorExplanationOpen,
  pointerRing,
  isSpotlightOn,
  selection,
  timeSearch,
}: State): boolean =>
  !isProjectorExplanationOpen && pointerRing === null && !isSpotlightOn && !timeSearch && selection.kind === 'none';

/**
 * Closes the topmost layer, such as the blank screen, a dialog or the selection. With none left, exits the
 * presentation.
 */
export function closeTopLayer(): void {
  const {
    isScreenBlank,
    dialog,
    isProjectorExplanationOpen,
    pointerRing,
    isSpotlightOn,
    pointerTool,
    selection,
    timeSearch,
  } = useStore.getState();
  if (isScreenBlank) actions.setScreenBlank(false);
  else if (dialog !== 'none') actions.openDialog('none');
  else if (isProjectorExplanationOpen) actions.setProjectorExplanationOpen(false);
  else if (pointerRing !== null) actions.setPointerRing(null);
  else if (isSpotlightOn) actions.setSpotlight(false);
  else if (timeSearch) actions.cancelTimeSearch();
  else if (pointerTool !== 'select') actions.setPointerTool('select');
  else if (selection.kind !== 'none') actions.select({ kind: 'none' });
  else actions.leavePresentation();
}

/** Opens the speaker notes window, or shows a notice that explains why it can't be opened. */
export async function openNotesWindow(): Promise<void> {
  expectSecondWindow();
  const problem = await actions.openNotesWindow();
  if (problem !== '') actions.showNotice(problem);
}

/** The shortcuts that exist only during a presentation. */
export const projectorOnlyShortcuts: readonly Shortcut[] = shortcutsInGroup('presentation', [
  { chords: ['PageDown'], action: 'presentNext', run: actions.presentNext },
  { chords: ['PageUp'], action: 'presentPrevious', run: actions.presentPrevious },
  { chords: ['.', 'B'], action: 'blank', run: () => actions.setScreenBlank(true) },
  {
    chords: ['Q'],
    action: 'pointerRing',
    run: ({ state }) => actions.setPointerRing(state.pointerRing === null ? 'followsMouse' : null),
  },
  { chords: ['Z'], action: 'spotlight', run: ({ state }) => actions.setSpotlight(!state.isSpotlightOn) },
  { chords: ['A'], action: 'presentationQrCode', run: () => actions.openDialog('qrCode') },
  { chords: ['G'], action: 'presentationLogs', run: toggleProjectorLogs },
  {
    chords: ['Y'],
    action: 'presentationWhy',
    run: ({ state }) => actions.setProjectorExplanationOpen(!state.isProjectorExplanationOpen),
  },
  {
    chords: ['U'],
    action: 'undoHand',
    run: ({ state }) => {
      if (getOpenQuestion(state) === null || !actions.undoLastHand()) actions.undo();
    },
  },
  {
    chords: ['V'],
    action: 'typeHands',
    run: ({ state }) => getOpenQuestion(state) && actions.setTypingHandCounts(true),
  },
  { chords: ['Enter'], action: 'reveal', run: ({ state }) => getOpenQuestion(state) && actions.revealAnswer() },
  { chords: ['Shift+N'], action: 'notes', run: () => void openNotesWindow() },
  // Many clickers send F5 to start a slide show, and that must not reload the page.
  {
    chords: ['F5', 'Shift+F5'],
    action: 'closeOverlay',
    run: ({ state }) => hasNothingToClose(state) || closeTopLayer(),
  },
  {
    chords: ['F', 'Esc'],
    action: 'leavePresentation',
    run: ({ chord }) => (chord === 'F' ? actions.leavePresentation() : closeTopLayer()),
  },
]);

const reboundChords = new Set(projectorOnlyShortcuts.flatMap(({ chords }) => chords));
/** The normal shortcuts, except those for features that the projector view lacks and keys that it rebinds. */
const sharedShortcuts = shortcutsExcept(
  ['goTo', 'runUntil', 'bookmark', 'bookmarks', 'autoSpeed', 'inspectSelection', 'menu'],
  ['spaceTime', 'qrCode', 'announce', 'showShortcuts'],
)
  .map((shortcut) => ({ ...shortcut, chords: shortcut.chords.filter((chord) => !reboundChords.has(chord)) }))
  .filter(({ chords }) => chords.length > 0)
  // While a question is open, a digit counts one hand for the answer with that number.
  .map(
    overrideShortcut(['selectServer'], (context, select) => {
      const question = getOpenQuestion(context.state);
      if (question === null) return select(context);
      const option = choiceOfDigit(pollChoicesFor(question.prompt, context.state.serverCount), context.chord);
      if (option >= 0) actions.countHand(option);
    }),
  )
  // Going to the start while a question is open also shows how to return to the question.
  .map(
    overrideShortcut(['goToStart'], (context, goToStart) => {
      goToStart(context);
      if (getOpenQuestion(context.state) !== null) actions.showNotice(labels.returnToQuestion);
    }),
  );

export const projectorShortcuts: readonly Shortcut[] = [...projectorOnlyShortcuts, ...sharedShortcuts];
