import { expect, test, vi } from 'vitest';
import { create } from 'zustand';
import { defaultRun } from '../../../sim/index.ts';
import { toStoredRun } from '../run/stored-run.ts';
import { initialState, type State } from '../state.ts';
import { createPresentationReload } from './reload.ts';

const run = defaultRun(7);
const stored = { ...toStoredRun(run), at: 1234 };

/** Two pages after each other in one tab. */
function page(kept: { place: string }, changes: Partial<State> = {}) {
  const store = create<State>()(() => ({ ...initialState, ...changes }));
  const load = vi.fn(() => Promise.resolve(''));
  const present = vi.fn();
  const dependencies = { store, runs: { load }, capture: { getCurrent: () => stored } };
  const around = {
    savePosition: (place: string) => void (kept.place = place),
    takePosition: () => {
      const { place } = kept;
      kept.place = '';
      return place;
    },
  };
  return { ...createPresentationReload(dependencies, around, present), store, load, present };
}

test('a run comes back into the presentation at its moment, once it can', async () => {
  const kept = { place: '' };
  page(kept, { presenting: true }).save();
  const after = page(kept);
  after.restore();
  expect(after.present).not.toHaveBeenCalled();
  after.store.setState({ phase: 'ready', run });
  await vi.waitFor(() => expect(after.present).toHaveBeenCalledOnce());
  expect(after.load).toHaveBeenCalledWith(expect.objectContaining({ at: 1234 }), false);
  // The next page begins as any other.
  const next = page(kept);
  next.restore();
  next.store.setState({ phase: 'ready', run });
  expect(next.present).not.toHaveBeenCalled();
});

test('a lesson comes back by its address alone, and a page that presents nothing keeps nothing', async () => {
  const kept = { place: '' };
  page(kept).save();
  expect(kept.place).toBe('');
  const lesson = {} as unknown as State['lesson'];
  page(kept, { presenting: true, lesson }).save();
  const after = page(kept);
  after.restore();
  after.store.setState({ phase: 'ready', run, lesson });
  await vi.waitFor(() => expect(after.present).toHaveBeenCalledOnce());
  expect(after.load).not.toHaveBeenCalled();
});

test('a place that cannot be read still leads into the presentation', async () => {
  const after = page({ place: '{' });
  after.restore();
  after.store.setState({ phase: 'ready', run });
  await vi.waitFor(() => expect(after.present).toHaveBeenCalledOnce());
  expect(after.load).not.toHaveBeenCalled();
});
