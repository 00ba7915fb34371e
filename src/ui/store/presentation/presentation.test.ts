import { expect, test, vi } from 'vitest';
import { create } from 'zustand';
import type { Syllabus } from '../lessons/syllabus.ts';
import { initialState, type State } from '../state.ts';
import type { PresentationEnvironment } from './environment.ts';
import type { ProjectorMessage } from './messages.ts';
import { createPresentation } from './presentation.ts';

const LESSONS = [
  { id: 'a', title: 'A', steps: [{ id: 'one' }] },
  { id: 'b', title: 'B', steps: [{ id: 'first' }] },
  { id: 'c', title: 'C', steps: [{ id: 'start' }] },
];
const SYLLABUS = { lessons: LESSONS, plans: [{ id: 'plan', lessonIds: ['a', 'c'] }] } as unknown as Syllabus;

/** Creates the presentation slice with a fake browser and mock actions. */
function start(changes: Partial<State> = {}, allowsPopups = true) {
  const store = create<State>()(() => ({ ...initialState, ...changes }));
  const sentMessages: ProjectorMessage[] = [];
  let receive = (_: unknown) => {};
  let hide = () => {};
  const openedUrls: string[] = [];
  let savedTimer = '';
  let fireTimer = () => {};
  const browser: PresentationEnvironment = {
    openChannel: () => ({
      send: (message) => sentMessages.push(message as ProjectorMessage),
      listen: (listener) => (receive = listener),
      close: () => {},
    }),
    presentationName: () => 'mytalk',
    loadTalkTimer: () => savedTimer,
    saveTalkTimer: (talk) => (savedTimer = talk),
    takePosition: () => '',
    savePosition: () => {},
    randomToken: () => 'me',
    wallClockTime: () => 0,
    openWindow: (address) => (openedUrls.push(address), allowsPopups),
    onHide: (callback) => (hide = callback),
    onShow: () => {},
  };
  const actions = {
    nextKeyEvent: vi.fn(),
    previousKeyEvent: vi.fn(),
    revealAnswer: vi.fn(),
    goToPreviousLessonStep: vi.fn(),
    setHandCount: vi.fn(),
    leaveLesson: vi.fn(),
    openScenarioAsLesson: vi.fn(() => Promise.resolve()),
    openLesson: vi.fn(() => Promise.resolve()),
    continueLesson: vi.fn(),
    goToLessonStep: vi.fn(),
    submitObservation: vi.fn(),
    skipTask: vi.fn(),
  };
  const presentation = createPresentation(
    {
      store,
      environment: { setTimer: (_, callback) => ((fireTimer = callback), () => {}) },
      notices: { show: () => {} },
      search: actions,
      capture: { getCurrent: () => null },
      runs: { load: () => Promise.resolve('') },
      lessonActions: actions,
      syllabusActions: { fetchSyllabus: () => Promise.resolve(SYLLABUS) },
    },
    browser,
  );
  return {
    ...presentation.actions,
    store,
    actions,
    sentMessages,
    openedUrls,
    receive: (message: unknown) => receive(message),
    hide: () => hide(),
    fireTimer: () => fireTimer(),
  };
}

test('a scenario with steps is presented as a lesson, which closes with the presentation', () => {
  const scenario = { title: 'A', story: [{ note: '' }] } as unknown as State['scenario'];
  const { startPresentation, leavePresentation, actions, store } = start({ scenario });
  startPresentation();
  expect(store.getState().presenting).toBe(true);
  expect(actions.openScenarioAsLesson).toHaveBeenCalledOnce();
  store.setState({ lesson: { isFromScenario: true, position: { phase: 'reading' } } as unknown as State['lesson'] });
  leavePresentation();
  expect(store.getState().presenting).toBe(false);
  expect(actions.leaveLesson).toHaveBeenCalledOnce();
});

test('a plain run is presented without opening or closing a lesson', () => {
  const plainRun = start();
  plainRun.startPresentation();
  expect(plainRun.actions.openScenarioAsLesson).not.toHaveBeenCalled();
  plainRun.leavePresentation();
  expect(plainRun.actions.leaveLesson).not.toHaveBeenCalled();
});

test('leaving resets the blank screen, the pointer and the spotlight', () => {
  const { startPresentation, setScreenBlank, setPointerRing, setSpotlight, leavePresentation, store } = start();
  startPresentation();
  setScreenBlank(true);
  setPointerRing('pinned');
  setSpotlight(true);
  leavePresentation();
  expect(store.getState()).toMatchObject({
    presenting: false,
    isScreenBlank: false,
    pointerRing: null,
    isSpotlightOn: false,
  });
});

test('opens the notes window with the name of the presentation, and reports a blocked pop-up', async () => {
  const { startPresentation, openNotesWindow, openedUrls } = start();
  startPresentation();
  expect(await openNotesWindow()).toBe('');
  expect(openedUrls).toEqual(['?speaker=mytalk']);
  const withPopupsBlocked = start({}, false);
  withPopupsBlocked.startPresentation();
  expect(await withPopupsBlocked.openNotesWindow()).toMatch(/blocked/);
});

test('the notes window controls the presentation, and is notified when the page closes', async () => {
  const { startPresentation, receive, hide, sentMessages, store, actions } = start();
  startPresentation();
  await vi.dynamicImportSettled();
  // An 'act' message is a command from the notes window. The command 'code' toggles the QR code.
  const sendCommand = (name: string) => receive({ kind: 'act', presentation: 'me', act: name });
  sendCommand('next');
  sendCommand('previous');
  sendCommand('blank');
  sendCommand('code');
  expect(actions.nextKeyEvent).toHaveBeenCalledOnce();
  expect(actions.previousKeyEvent).toHaveBeenCalledOnce();
  expect(store.getState()).toMatchObject({ isScreenBlank: true, dialog: 'qrCode', notesWindowOpen: true });
  // On a blank screen, Next only brings the picture back.
  sendCommand('next');
  expect(store.getState().isScreenBlank).toBe(false);
  expect(actions.nextKeyEvent).toHaveBeenCalledOnce();
  sendCommand('code');
  expect(store.getState()).toMatchObject({ isScreenBlank: false, dialog: 'none' });
  // A 'hands' message sets the number of votes for an option in a class poll.
  receive({ kind: 'hands', presentation: 'me', option: 1, count: 9 });
  expect(actions.setHandCount).toHaveBeenCalledWith(1, 9);
  // Messages for another presentation and invalid messages are ignored.
  receive({ kind: 'act', presentation: 'another', act: 'next' });
  receive('next');
  expect(actions.nextKeyEvent).toHaveBeenCalledOnce();
  hide();
  expect(sentMessages.at(-1)).toEqual({ kind: 'closed', presentation: 'me' });
});

test('a presentation that ends while the connection is loading does not answer the notes window', async () => {
  const { startPresentation, leavePresentation, receive, sentMessages, store } = start();
  startPresentation();
  leavePresentation();
  await vi.dynamicImportSettled();
  // An 'ask' message requests the current speaker notes.
  receive({ kind: 'ask', presentation: '' });
  expect(sentMessages).toEqual([]);
  expect(store.getState().notesWindowOpen).toBe(false);
});

test('at the end of a lesson, Next opens the next lesson in the plan or the syllabus, if there is one', async () => {
  const { startPresentation, presentNext, store, actions } = start();
  const endLesson = (lesson: unknown) =>
    store.setState({ lesson: { lesson, position: { step: 0, phase: 'ended' } } as never });
  endLesson(LESSONS[0]);
  startPresentation();
  presentNext();
  await vi.waitFor(() => expect(actions.openLesson).toHaveBeenCalledWith('b', 'first'));
  store.setState(({ progress }) => ({ progress: { ...progress, plan: 'plan' } }));
  presentNext();
  await vi.waitFor(() => expect(actions.openLesson).toHaveBeenLastCalledWith('c', 'start'));
  endLesson(LESSONS[2]);
  presentNext();
  await Promise.resolve();
  await Promise.resolve();
  expect(actions.openLesson).toHaveBeenCalledTimes(2);
});

test('the talk timer keeps running when the presentation is left and restarted', async () => {
  const { startPresentation, leavePresentation, receive, sentMessages } = start();
  startPresentation();
  await vi.dynamicImportSettled();
  receive({ kind: 'act', presentation: 'me', act: 'start' });
  leavePresentation();
  startPresentation();
  await vi.dynamicImportSettled();
  receive({ kind: 'ask', presentation: 'me' });
  // `since` is when the timer was started, and `before` is the time that it had counted until then.
  expect(sentMessages.at(-1)).toMatchObject({ kind: 'note', note: { talk: { since: 0, before: 0 } } });
});

test('pressing Next just after a question opens does not reveal the answer', () => {
  const { startPresentation, presentNext, presentPrevious, store, actions, fireTimer } = start();
  const setPhase = (phase: string) =>
    store.setState({ lesson: { lesson: LESSONS[0], position: { step: 0, phase } } as never });
  startPresentation();
  setPhase('movingToStep');
  setPhase('asking');
  presentNext();
  expect(actions.revealAnswer).not.toHaveBeenCalled();
  presentPrevious();
  expect(actions.goToPreviousLessonStep).toHaveBeenCalledOnce();
  fireTimer();
  presentNext();
  expect(actions.revealAnswer).toHaveBeenCalledOnce();
});
