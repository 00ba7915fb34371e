/** A whole store on a hand-driven clock, its worker played by the real handler in the same thread. */
import { vi } from 'vitest';
import { createSimulationService } from '../../../workers/simulation/service.ts';
import { type AppStore, createAppStore } from '../app-store.ts';
import type { State } from '../state.ts';
import { FakeEnvironment, flushPromises } from './environment.ts';

/** Wall milliseconds: real ones. */
const PATIENCE = 20_000;

export interface TestStore extends AppStore {
  readonly environment: FakeEnvironment;
  readonly state: () => State;
  /** Wall milliseconds until `done`, at most a minute. */
  readonly until: (done: (state: State) => boolean) => Promise<number>;
}

/** `prepare` changes the environment before the store sees them. */
export async function startTestStore(prepare: (environment: FakeEnvironment) => void = () => {}): Promise<TestStore> {
  const environment = new FakeEnvironment();
  // Each worker has a handler of its own, as each has a memory of its own.
  environment.serveWith = () => createSimulationService(() => environment.now);
  prepare(environment);
  const appStore = createAppStore(environment);
  appStore.start();
  // The branches of a run are read by code that the worker loads for them.
  await import('../../../workers/simulation/session/saved-branches.ts');
  await flushPromises();
  const state = appStore.store.getState;
  // An address is read by code that is loaded for it.
  await vi.waitFor(() => {
    if (state().phase === 'loading') throw new Error('nothing is shown');
  }, PATIENCE);
  await flushPromises();
  return {
    ...appStore,
    environment,
    state,
    async until(done) {
      const from = environment.now;
      while (!done(state()) && environment.now - from < 60_000) await environment.picture();
      return environment.now - from;
    },
  };
}

export const findLeader = ({ servers }: State) =>
  servers.find((server) => server?.role === 'leader' && server.status === 'up') ?? null;
