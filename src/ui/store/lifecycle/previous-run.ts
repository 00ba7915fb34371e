/** The run in storage. At startup it is the run from the previous page load, and the user is offered to continue it. */
import { isEmptyHash } from '../../../formats/link/empty-hash.ts';
import type { StoreEnvironment } from '../environment.ts';
import { readStoredRun, type StoredRun } from '../run/stored-run.ts';
import { countUserCommands } from '../run/story.ts';
import type { SliceStore } from '../slice.ts';
import type { DeviceStorage } from '../storage/device-storage.ts';
import type { LifecycleState } from './state.ts';

export interface PreviousRun {
  /** Call once, at startup. */
  load(): void;
  /** The run that `load` found; null if there was none or it has been discarded. */
  get(): StoredRun | null;
  /** Withdraws the offer to continue. The stored copy stays until it is overwritten. */
  discard(): void;
  overwrite(stored: StoredRun): void;
}

const KEY = 'run';

interface Dependencies {
  readonly store: SliceStore<LifecycleState>;
  readonly environment: Pick<StoreEnvironment, 'getHash'>;
  readonly storage: DeviceStorage;
}

export function createPreviousRun({ store, environment, storage }: Dependencies): PreviousRun {
  let previous: StoredRun | null = null;

  function load(): void {
    previous = storage.load(KEY, readStoredRun);
    // A user who follows a link wants the link's run, so there is no offer.
    if (previous === null || !isEmptyHash(environment.getHash())) return;
    const { scenario, run, at } = previous;
    // If the user wrote the scenario, all of its notes and commands count as the user's work.
    const notes = scenario?.name === '' && scenario.text === '' ? scenario.story.length : 0;
    const commands = countUserCommands(notes > 0 ? [] : (scenario?.acts ?? []), run.commands);
    if (commands + notes > 0) store.setState({ previousRun: { at, commands, ...(notes > 0 && { notes }) } });
  }

  function discard(): void {
    previous = null;
    store.setState({ previousRun: null });
  }

  function overwrite(stored: StoredRun): void {
    if (previous !== null) discard();
    storage.save(KEY, stored);
  }

  return { load, get: () => previous, discard, overwrite };
}
