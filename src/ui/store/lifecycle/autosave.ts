/** Saves the current run shortly after each change and periodically while it plays, so that it survives a reload. */
import type { StoreEnvironment } from '../environment.ts';
import type { Player } from '../playback/player.ts';
import type { LessonRestrictions } from '../run/lesson-restrictions.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import type { PreviousRun } from './previous-run.ts';
import type { RunSerializer } from './run-serializer.ts';
import type { Runs } from './runs.ts';

const DEBOUNCE_MS = 400;
const PLAYING_INTERVAL_MS = 2000;
const FIELDS_THAT_TRIGGER_SAVE = ['run', 'branches', 'bookmarks', 'scenario'] as const;

interface Dependencies {
  readonly store: SliceStore<RunState>;
  readonly environment: Pick<StoreEnvironment, 'setTimer'>;
  readonly player: Pick<Player, 'onTick'>;
  readonly runSerializer: RunSerializer;
  readonly previousRun: PreviousRun;
  readonly lessonRestrictions: Pick<LessonRestrictions, 'getFileInReader'>;
  readonly runs: Pick<Runs, 'isUntouched'>;
}

export function createAutosave({
  store,
  environment,
  player,
  runSerializer,
  previousRun,
  runs,
  lessonRestrictions,
}: Dependencies) {
  let savedAt = -Infinity;
  let cancelPendingSave = () => {};

  function save(): void {
    cancelPendingSave();
    const storedRun = runSerializer.getCurrent();
    if (storedRun === null || store.getState().phase === 'loading') return;
    // The reader changes nothing, and has only one of its story's branches.
    if (lessonRestrictions.getFileInReader() !== undefined) return;
    // The simulation worker holds the run's other branches. Saving before it has sent them would lose them.
    if (!runSerializer.hasAllBranches()) return;
    // A run that the user only watched must not replace the run that is already in storage.
    if (previousRun.get() !== null && runs.isUntouched(storedRun)) return;
    previousRun.overwrite(storedRun);
  }

  store.subscribe((state, previousState) => {
    if (FIELDS_THAT_TRIGGER_SAVE.every((key) => state[key] === previousState[key])) return;
    cancelPendingSave();
    cancelPendingSave = environment.setTimer(DEBOUNCE_MS, save);
  });

  player.onTick((realTime) => {
    if (realTime - savedAt < PLAYING_INTERVAL_MS) return;
    savedAt = realTime;
    save();
  });

  return {
    /** Saves immediately, for example because the page is closing. */
    saveRun: save,
  };
}
