/** Keeps the run through a reload, and offers the one that was left. */
import { isEmptyHash } from '../../../formats/link/empty-hash.ts';
import type { Parts } from '../parts.ts';
import { countUserCommands } from '../run/story.ts';
import type { StoredRun } from './run-capture.ts';
import { readStoredRun } from '../run/stored-run.ts';

export interface Autosave {
  /** Once, at load. */
  recall(): void;
  /** The run that was found at load and has not been declined. */
  found(): StoredRun | null;
  decline(): void;
  save(): void;
  tick(wall: number): void;
}

const KEY = 'run';
/** Wall milliseconds. */
const AFTER_COMMAND = 400;
const WHILE_PLAYING = 2000;

export function createAutosave(parts: Parts): Autosave {
  const { environment } = parts;
  const { getState, setState, subscribe } = parts.store;
  let found: StoredRun | null = null;
  let savedAt = -Infinity;
  let cancel = () => {};

  function save(): void {
    cancel();
    const { phase } = getState();
    const stored = parts.runStorage.present();
    if (stored === null || phase === 'loading') return;
    // What was kept before has more than would be kept now; the branches are being asked for.
    if (!parts.runStorage.isWhole()) return;
    if (found !== null) {
      // A run that was only watched must not push out the one that was found.
      if (parts.runs.isUntouched(stored)) return;
      decline();
    }
    parts.storage.save(KEY, stored);
  }
  function recall(): void {
    found = parts.storage.load(KEY, readStoredRun);
    // Who has come by a link wants what it leads to.
    if (found === null || !isEmptyHash(environment.addressHash())) return;
    const { scenario, run, at } = found;
    // What the reader tells himself is his, and so are the acts that it tells of.
    const notes = scenario?.name === '' && scenario.text === '' ? scenario.story.length : 0;
    const commands = countUserCommands(notes > 0 ? [] : (scenario?.acts ?? []), run.commands);
    if (commands + notes > 0) setState({ continuable: { at, commands, ...(notes > 0 && { notes }) } });
  }
  function decline(): void {
    found = null;
    setState({ continuable: null });
  }

  subscribe((state, before) => {
    const isSame = (['run', 'branches', 'bookmarks', 'scenario'] as const).every((key) => state[key] === before[key]);
    if (isSame) return;
    cancel();
    cancel = environment.after(AFTER_COMMAND, save);
  });

  return {
    recall,
    found: () => found,
    decline,
    save,
    tick(wall) {
      if (wall - savedAt < WHILE_PLAYING) return;
      savedAt = wall;
      save();
    },
  };
}
