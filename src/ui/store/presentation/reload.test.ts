import { expect, test, vi } from 'vitest';
import { create } from 'zustand';
import { defaultRun } from '../../../sim/index.ts';
import { toStoredRun } from '../run/stored-run.ts';
import { initialState, type State } from '../state.ts';
import { createPresentationReload } from './reload.ts';

const run = defaultRun(7);
const storedRun = { ...toStoredRun(run), at: 1234 };

/** Simulates one page load. Pages that share `session` are successive loads in the same tab. */
function loadPage(session: { savedPosition: string }, changes: Partial<State> = {}) {
  const store = create<State>()(() => ({ ...initialState, ...changes }));
  const load = vi.fn(() => Promise.resolve(''));
  const present = vi.fn();
  const dependencies = { store, runs: { load }, capture: { getCurrent: () => storedRun } };
  const browser = {
    savePosition: (position: string) => void (session.savedPosition = position),
    takePosition: () => {
      const { savedPosition: position } = session;
      session.savedPosition = '';
      return position;
    },
  };
  return { ...createPresentationReload(dependencies, browser, present), store, load, present };
}

test('after a reload, the presentation resumes at the same time once the run is ready', async () => {
  const session = { savedPosition: '' };
  loadPage(session, { presenting: true }).save();
  const reloadedPage = loadPage(session);
  reloadedPage.restore();
  expect(reloadedPage.present).not.toHaveBeenCalled();
  reloadedPage.store.setState({ phase: 'ready', run });
  await vi.waitFor(() => expect(reloadedPage.present).toHaveBeenCalledOnce());
  // `false` opens the run paused.
  expect(reloadedPage.load).toHaveBeenCalledWith(expect.objectContaining({ at: 1234 }), false);
  // The saved position is used only once.
  const thirdPage = loadPage(session);
  thirdPage.restore();
  thirdPage.store.setState({ phase: 'ready', run });
  expect(thirdPage.present).not.toHaveBeenCalled();
});

test('saves nothing outside a presentation, and leaves restoring a lesson to the URL', async () => {
  const session = { savedPosition: '' };
  loadPage(session).save();
  expect(session.savedPosition).toBe('');
  const lesson = {} as unknown as State['lesson'];
  loadPage(session, { presenting: true, lesson }).save();
  const reloadedPage = loadPage(session);
  reloadedPage.restore();
  reloadedPage.store.setState({ phase: 'ready', run, lesson });
  await vi.waitFor(() => expect(reloadedPage.present).toHaveBeenCalledOnce());
  expect(reloadedPage.load).not.toHaveBeenCalled();
});

test('resumes the presentation even if the saved position is unreadable', async () => {
  const reloadedPage = loadPage({ savedPosition: '{' });
  reloadedPage.restore();
  reloadedPage.store.setState({ phase: 'ready', run });
  await vi.waitFor(() => expect(reloadedPage.present).toHaveBeenCalledOnce());
  expect(reloadedPage.load).not.toHaveBeenCalled();
});
