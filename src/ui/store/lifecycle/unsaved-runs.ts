/**
 * Keeps each run that has the user's own text, notes, questions or bookmark notes, until the user saves or discards it. Such
 * a run is identified by its text, so an older version from another tab or the browser's history never replaces a newer one.
 */
import { isRecord } from '#sim/util/validation.ts';
import type { LessonRestrictions } from '../run/lesson-restrictions.ts';
import { readStoredRun } from '../run/stored-run-reader.ts';
import { type StoredRun, toStorageValue } from '../run/stored-run.ts';
import type { DeviceStorage } from '../storage/device-storage.ts';
import type { KeptRun } from './kept-run.ts';
import type { RunSerializer } from './run-serializer.ts';
import type { Runs } from './runs.ts';
import { type AnnotatedRun, isSameUnsavedRun, unsavedRunId } from './unsaved-run-id.ts';

const STORAGE_KEY = 'unsavedRuns';

/** Version 1.1 gave a run with `otherCaptions` another id until it was reopened, so a copy under today's id is newer. */
function withCurrentIds(storedRuns: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  return Object.fromEntries(
    Object.entries(storedRuns).map(([storedId, value]) => {
      const run = (value as StoredRun | null)?.scenario?.otherCaptions?.length ? readStoredRun(value) : null;
      const id = (run && unsavedRunId(run)) || storedId;
      return [id, storedRuns[id] ?? value];
    }),
  );
}

export interface UnsavedRuns {
  list(): readonly StoredRun[];
  /** Call before an edit. This version is deleted when the next one is stored. */
  markOutdated(run: AnnotatedRun): void;
  remove(run: AnnotatedRun): void;
}

interface Dependencies {
  readonly storage: DeviceStorage;
  readonly keptRun: Pick<KeptRun, 'getRunOfLastVisit' | 'onSave'>;
  readonly runs: Pick<Runs, 'onReplaceRun'>;
  readonly runSerializer: Pick<RunSerializer, 'getCurrent'>;
  readonly lessonRestrictions: Pick<LessonRestrictions, 'isLessonOpen'>;
}

export function createUnsavedRuns({
  storage,
  keptRun,
  runs,
  runSerializer,
  lessonRestrictions,
}: Dependencies): UnsavedRuns {
  const outdatedIds = new Set<string>();
  let isLastVisitHandled = false;
  /** Returns the run of the last visit, until another is saved, or it is edited or discarded. */
  const getLastVisit = (): StoredRun | null => (isLastVisitHandled ? null : keptRun.getRunOfLastVisit());
  /** Includes the runs that didn't fit in storage. */
  const load = (): Readonly<Record<string, unknown>> => ({
    ...storage.load(STORAGE_KEY, (value) => (isRecord(value) ? withCurrentIds(value) : null)),
    ...(storage.unsavedValues.get(STORAGE_KEY) as object | undefined),
  });

  function keep(run: StoredRun | null): void {
    const id = run && unsavedRunId(run);
    if (!id && outdatedIds.size === 0) return;
    const storedRuns = Object.fromEntries(Object.entries(load()).filter(([storedId]) => !outdatedIds.has(storedId)));
    if (id) storedRuns[id] = toStorageValue(run);
    if (storage.save(STORAGE_KEY, storedRuns)) outdatedIds.clear();
  }

  function keepLastVisit(): void {
    const run = getLastVisit();
    if (run && !(unsavedRunId(run) in load())) keep(run);
  }

  function markOutdated(run: AnnotatedRun): void {
    if (unsavedRunId(run) !== '') outdatedIds.add(unsavedRunId(run));
    if (isSameUnsavedRun(run, getLastVisit())) isLastVisitHandled = true;
  }

  // Presenting a run shows a copy without its branches and bookmarks.
  runs.onReplaceRun(() => void (lessonRestrictions.isLessonOpen() || keep(runSerializer.getCurrent())));
  keptRun.onSave((run) => {
    keepLastVisit();
    isLastVisitHandled = true;
    if (run.scenario?.isEdited) keep(run);
  });
  keepLastVisit();

  return {
    list() {
      keepLastVisit();
      return Object.values(load()).flatMap((value) => readStoredRun(value) ?? []);
    },
    markOutdated,
    remove(run) {
      markOutdated(run);
      keep(null);
    },
  };
}
