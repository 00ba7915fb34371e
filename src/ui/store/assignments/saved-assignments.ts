/** The instructor's assignments and their grades, which are saved in this browser. */
import * as v from 'valibot';
import { create, type StoreApi, type UseBoundStore } from 'zustand';
import { readAssignment, writeAssignment } from '../../../formats/assignment/file.ts';
import type { Assignment } from '../../../formats/assignment/types.ts';
import type { GradeRow } from '../../../grading/types.ts';
import type { DeviceStorage } from '../storage/device-storage.ts';

export interface SavedAssignment {
  readonly id: string;
  readonly assignment: Assignment;
  readonly grades: readonly GradeRow[];
  /** False if storage is full or blocked, so that the last change exists only in this tab. */
  readonly isStored: boolean;
}

export interface SavedAssignments {
  /** Newest first. */
  readonly useSavedAssignments: UseBoundStore<StoreApi<{ readonly list: readonly SavedAssignment[] }>>;
  /** Returns the id. An assignment that is already saved keeps its id and its grades. */
  addAssignment(assignment: Assignment): string;
  saveAssignment(saved: Omit<SavedAssignment, 'isStored'>): void;
  removeAssignment(id: string): void;
  /** Reads the changes of other tabs. */
  reloadAssignments(): void;
}

const KEY = 'assignments';

const gradeRowSchema = v.object({
  name: v.string(),
  source: v.string(),
  link: v.pipe(v.string(), v.regex(/^(#|$)/)),
  status: v.picklist(['passed', 'failed', 'unreadable']),
  score: v.number(),
  maxScore: v.number(),
  reason: v.string(),
  notes: v.array(v.string()),
});
/** `task` is the text of `task.json`. */
const storedSchema = v.record(v.string(), v.object({ task: v.string(), grades: v.array(gradeRowSchema) }));

export function createSavedAssignments(storage: DeviceStorage): SavedAssignments {
  /** The changes that could not be stored, by id. Null is a deletion. */
  const unstoredChanges = new Map<string, SavedAssignment | null>();
  const loadList = (): readonly SavedAssignment[] =>
    [
      ...(storage.load(KEY, readStoredList) ?? []).filter(({ id }) => !unstoredChanges.has(id)),
      ...[...unstoredChanges.values()].filter((saved) => saved !== null),
    ].sort((a, b) => (a.id < b.id ? 1 : -1));
  const useSavedAssignments = create(() => ({ list: loadList() }));
  const reloadAssignments = (): void => useSavedAssignments.setState({ list: loadList() });

  /** Starts from the stored list, so that the changes of another tab are kept. */
  function change(id: string, saved: SavedAssignment | null): void {
    unstoredChanges.set(id, saved);
    const entries = loadList().map((item) => [
      item.id,
      { task: writeAssignment(item.assignment), grades: item.grades },
    ]);
    if (storage.save(KEY, Object.fromEntries(entries))) unstoredChanges.clear();
    reloadAssignments();
  }
  const saveAssignment: SavedAssignments['saveAssignment'] = (saved) => change(saved.id, { ...saved, isStored: false });

  function addAssignment(assignment: Assignment): string {
    const list = loadList();
    const task = writeAssignment(assignment);
    const existing = list.find((saved) => writeAssignment(saved.assignment) === task);
    // Ids increase with time, which orders the list.
    const id = existing?.id ?? Math.max(Date.now(), parseInt(list[0]?.id ?? '0', 36) + 1).toString(36);
    saveAssignment({ id, assignment, grades: existing?.grades ?? [] });
    return id;
  }

  return {
    useSavedAssignments,
    addAssignment,
    saveAssignment,
    removeAssignment: (id) => change(id, null),
    reloadAssignments,
  };
}

function readStoredList(value: unknown): readonly SavedAssignment[] | null {
  if (!v.is(storedSchema, value)) return null;
  const list = Object.entries(value).map(([id, { task, grades }]) => {
    const read = readAssignment(task);
    return read.ok && /^[0-9a-z]{1,10}$/.test(id) ? { id, assignment: read.assignment, grades, isStored: true } : null;
  });
  return list.every((saved) => saved !== null) ? list : null;
}
