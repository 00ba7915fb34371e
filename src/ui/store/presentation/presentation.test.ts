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
const SYLLABUS = { lessons: LESSONS, playlists: [{ id: 'plan', lessons: ['a', 'c'] }] } as unknown as Syllabus;

/** Presenting in a browser made of nothing. */
function start(changes: Partial<State> = {}, opens = true) {
  const store = create<State>()(() => ({ ...initialState, ...changes }));
  const said: ProjectorMessage[] = [];
  let hear = (_: unknown) => {};
  let hide = () => {};
  const opened: string[] = [];
  let kept = '';
  let later = () => {};
  const around: PresentationEnvironment = {
    openChannel: () => ({
      send: (it) => said.push(it as ProjectorMessage),
      listen: (heard) => (hear = heard),
      close: () => {},
    }),
    presentationName: () => 'thewall',
    loadTalkTimer: () => kept,
    saveTalkTimer: (talk) => (kept = talk),
    takePosition: () => '',
    savePosition: () => {},
    token: () => 'me',
    time: () => 0,
    openWindow: (address) => (opened.push(address), opens),
    onHide: (callback) => (hide = callback),
    onShow: () => {},
  };
  const actions = {
    nextKeyEvent: vi.fn(),
    previousKeyEvent: vi.fn(),
    revealAnswer: vi.fn(),
    backInLesson: vi.fn(),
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
      environment: { after: (_, callback) => ((later = callback), () => {}) },
      notices: { show: () => {} },
      search: actions,
      capture: { getCurrent: () => null },
      runs: { load: () => Promise.resolve('') },
      lessonActions: actions,
      syllabusActions: { fetchSyllabus: () => Promise.resolve(SYLLABUS) },
    },
    around,
  );
  return {
    ...presentation.actions,
    store,
    actions,
    said,
    opened,
    hear: (it: unknown) => hear(it),
    hide: () => hide(),
    later: () => later(),
  };
}

test('a scenario with something to tell becomes a lesson in the presentation, and is left with it', () => {
  const scenario = { title: 'A', story: [{ note: '' }] } as unknown as State['scenario'];
  const { present, leavePresentation, actions, store } = start({ scenario });
  present();
  expect(store.getState().presenting).toBe(true);
  expect(actions.openScenarioAsLesson).toHaveBeenCalledOnce();
  store.setState({ lesson: { fromScenario: true, position: { phase: 'reading' } } as unknown as State['lesson'] });
  leavePresentation();
  expect(store.getState().presenting).toBe(false);
  expect(actions.leaveLesson).toHaveBeenCalledOnce();
});

test('a plain run, and a lesson that is open, are presented as they are', () => {
  const plain = start();
  plain.present();
  expect(plain.actions.openScenarioAsLesson).not.toHaveBeenCalled();
  plain.leavePresentation();
  expect(plain.actions.leaveLesson).not.toHaveBeenCalled();
});

test('leaving puts away all that lay in the presentation', () => {
  const { present, setBlank, setPointer, setSpotlight, leavePresentation, store } = start();
  present();
  setBlank(true);
  setPointer('held');
  setSpotlight(true);
  leavePresentation();
  expect(store.getState()).toMatchObject({ presenting: false, blank: false, pointer: null, spotlight: false });
});

test('the second window belongs to this presentation; one that is refused is told', async () => {
  const { present, openNotesWindow, opened } = start();
  present();
  expect(await openNotesWindow()).toBe('');
  expect(opened).toEqual(['?speaker=thewall']);
  const blocked = start({}, false);
  blocked.present();
  expect(await blocked.openNotesWindow()).toMatch(/blocked/);
});

test('the second window steers the presentation, and hears when the page goes away', async () => {
  const { present, hear, hide, said, store, actions } = start();
  present();
  await vi.dynamicImportSettled();
  const act = (name: string) => hear({ kind: 'act', presentation: 'me', act: name });
  act('next');
  act('previous');
  act('blank');
  act('code');
  expect(actions.nextKeyEvent).toHaveBeenCalledOnce();
  expect(actions.previousKeyEvent).toHaveBeenCalledOnce();
  expect(store.getState()).toMatchObject({ blank: true, dialog: 'qrCode', notesWindowOpen: true });
  // Nothing goes on unseen.
  act('next');
  expect(store.getState().blank).toBe(false);
  expect(actions.nextKeyEvent).toHaveBeenCalledOnce();
  act('code');
  expect(store.getState()).toMatchObject({ blank: false, dialog: 'none' });
  hear({ kind: 'hands', presentation: 'me', option: 1, count: 9 });
  expect(actions.setHandCount).toHaveBeenCalledWith(1, 9);
  // Meant for another presentation, or no message at all.
  hear({ kind: 'act', presentation: 'another', act: 'next' });
  hear('next');
  expect(actions.nextKeyEvent).toHaveBeenCalledOnce();
  hide();
  expect(said.at(-1)).toEqual({ kind: 'closed', presentation: 'me' });
});

test('a presentation that ends while the connection is loading does not answer the notes window', async () => {
  const { present, leavePresentation, hear, said, store } = start();
  present();
  leavePresentation();
  await vi.dynamicImportSettled();
  hear({ kind: 'ask', presentation: '' });
  expect(said).toEqual([]);
  expect(store.getState().notesWindowOpen).toBe(false);
});

test('after its last step a press opens the next lesson at its start, of the plan that is followed; after the last lesson nothing', async () => {
  const { present, presentNext, store, actions } = start();
  const end = (lesson: unknown) =>
    store.setState({ lesson: { lesson, position: { step: 0, phase: 'ended' } } as never });
  end(LESSONS[0]);
  present();
  presentNext();
  await vi.waitFor(() => expect(actions.openLesson).toHaveBeenCalledWith('b', 'first'));
  store.setState(({ progress }) => ({ progress: { ...progress, plan: 'plan' } }));
  presentNext();
  await vi.waitFor(() => expect(actions.openLesson).toHaveBeenLastCalledWith('c', 'start'));
  end(LESSONS[2]);
  presentNext();
  await Promise.resolve();
  await Promise.resolve();
  expect(actions.openLesson).toHaveBeenCalledTimes(2);
});

test('the clock of the talk goes on when the presentation is left and comes again', async () => {
  const { present, leavePresentation, hear, said } = start();
  present();
  await vi.dynamicImportSettled();
  hear({ kind: 'act', presentation: 'me', act: 'start' });
  leavePresentation();
  present();
  await vi.dynamicImportSettled();
  hear({ kind: 'ask', presentation: 'me' });
  expect(said.at(-1)).toMatchObject({ kind: 'note', note: { talk: { since: 0, before: 0 } } });
});

test('a press that was meant for the way to a question does not reveal its answer', () => {
  const { present, presentNext, presentPrevious, store, actions, later } = start();
  const stand = (phase: string) =>
    store.setState({ lesson: { lesson: LESSONS[0], position: { step: 0, phase } } as never });
  present();
  stand('going');
  stand('asking');
  presentNext();
  expect(actions.revealAnswer).not.toHaveBeenCalled();
  presentPrevious();
  expect(actions.backInLesson).toHaveBeenCalledOnce();
  later();
  presentNext();
  expect(actions.revealAnswer).toHaveBeenCalledOnce();
});
