/** Grades a batch of files in a worker, one submission at a time, and adds the results to an assignment's grades. */
import { create } from 'zustand';
import { writeAssignment } from '../../../formats/assignment/file.ts';
import { matchBatch, studentLabel } from '../../../grading/students.ts';
import type { GradeRow, SubmittedFile } from '../../../grading/types.ts';
import { plural, pluralize } from '../../../sim/util/english.ts';
import type { GradingApi, GradingErrorKind } from '../../../workers/grading/protocol.ts';
import { connectWorkerOnDemand, type RpcClient } from '../../../workers/rpc/client.ts';
import type { WorkerLike } from '../../../workers/rpc/port.ts';
import type { SavedAssignment, SavedAssignments } from './saved-assignments.ts';

export type GradingClient = RpcClient<GradingApi, GradingErrorKind>;

export interface GradeChange {
  /** The id of the saved assignment. */
  readonly id: string;
  readonly summary: string;
  readonly before: readonly GradeRow[];
  readonly after: readonly GradeRow[];
  /** The earlier rows in `after` that share only the student's name with a new row. The instructor may drop them. */
  readonly namesakes: ReadonlySet<GradeRow>;
}

interface BatchState {
  /** The id of the saved assignment that the other fields are about, or '' while idle. */
  readonly id: string;
  /** Null unless a batch is being graded. `total` is 0 while the files are being read. */
  readonly progress: { readonly done: number; readonly total: number } | null;
  readonly problem: string;
}

export interface GradingState extends BatchState {
  /** Only the latest change can be undone, because undoing an earlier one would also drop the later ones. */
  readonly lastChange: GradeChange | null;
}

const MAX_MEGABYTES = 200;
const IDLE: BatchState = { id: '', progress: null, problem: '' };

const text = {
  tooLarge: `The files are larger than ${MAX_MEGABYTES} MB in total. Choose only the files that contain links.`,
  unreadable: (path: string) => `The browser could not read “${path}”. If it was changed or moved, choose it again.`,
  stopped: 'Grading stopped unexpectedly. Try again, or use the “raftarium check” command (see Help > Command line).',
  nothingFound: 'No submissions were found. Each student needs a file or a line with the link from “Hand in”.',
  crashed: 'The simulator stopped while it replayed this submission.',
  cleared: 'Cleared the grades.',
  added: (count: number, replacedCount: number, namesakeCount: number) =>
    `Added ${pluralize(count, 'row', 'rows')} to the grades` +
    (replacedCount > 0 ? `, and removed ${earlierRows(replacedCount)} with the same LMS ID or submission.` : '.') +
    (namesakeCount > 0
      ? ` Kept ${earlierRows(namesakeCount)} with the same name, because ${plural(namesakeCount, 'it', 'they')} may be another student’s.`
      : ''),
  removed: (row: GradeRow) => `Removed a row of ${studentLabel(row)}.`,
  removedNamesakes: (count: number) => `Removed ${earlierRows(count)} with the same name.`,
};

const earlierRows = (count: number): string => pluralize(count, 'earlier row', 'earlier rows');

/** A change can't be undone once another tab has changed the same grades. */
export const canUndo = ({ id, after }: GradeChange, saved: SavedAssignment): boolean =>
  saved.id === id && JSON.stringify(saved.grades) === JSON.stringify(after);

export type Grading = ReturnType<typeof createGrading>;

export function createGrading(
  { useSavedAssignments, saveAssignment, reloadAssignments }: SavedAssignments,
  startWorker: () => WorkerLike,
) {
  const useGrading = create<GradingState>()(() => ({ ...IDLE, lastChange: null }));
  let activeClient: GradingClient | null = null;

  function stop(state: BatchState): void {
    activeClient?.close();
    activeClient = null;
    useGrading.setState(state);
  }

  /** Cancels any other batch. `input` is the chosen files, or text that the instructor pasted. */
  async function gradeBatch({ id, assignment }: SavedAssignment, input: readonly File[] | string): Promise<void> {
    stop({ id, progress: { done: 0, total: 0 }, problem: '' });
    const client: GradingClient = (activeClient = connectWorkerOnDemand(startWorker));
    const fail = (problem: string) => void (client === activeClient && stop({ id, progress: null, problem }));
    const files = await readInput(input);
    if (client !== activeClient) return;
    if ('problem' in files) return fail(files.problem);
    const found = await client.request({ type: 'findSubmissions', files });
    if (!found?.ok) return fail(text.stopped);
    if (found.value.length === 0) return fail(text.nothingFound);
    const taskFile = writeAssignment(assignment);
    const rows: GradeRow[] = [];
    for (const submission of found.value) {
      useGrading.setState({ progress: { done: rows.length, total: found.value.length } });
      const reply = await client.request({ type: 'gradeSubmission', task: taskFile, submission });
      if (client !== activeClient) return;
      if (reply?.error?.kind === 'invalidTask') return fail(reply.error.message);
      // A submission that crashes the worker doesn't stop the rest, because the next request starts a new worker.
      const { name, student, source } = submission;
      const ungraded = { status: 'unreadable', score: 0, maxScore: 0, reason: text.crashed } as const;
      rows.push(reply?.value ?? { ...ungraded, name: name || source, student, source, link: '', notes: [] });
    }
    addGrades(id, rows);
    stop(IDLE);
  }

  function loadAssignment(id: string): SavedAssignment | undefined {
    reloadAssignments();
    return useSavedAssignments.getState().list.find((saved) => saved.id === id);
  }

  function changeGrades(
    saved: SavedAssignment,
    after: readonly GradeRow[],
    summary: string,
    namesakes: ReadonlySet<GradeRow> = new Set(),
  ): void {
    const { id, grades: before } = saved;
    saveAssignment({ ...saved, grades: after });
    useGrading.setState({ lastChange: before.length === 0 ? null : { id, summary, before, after, namesakes } });
  }

  /** Forgets the last change, and calls `revise` unless another tab has changed the grades since. */
  function reviseLastChange(revise: (saved: SavedAssignment, change: GradeChange) => void): void {
    const { lastChange } = useGrading.getState();
    if (lastChange === null) return;
    const saved = loadAssignment(lastChange.id);
    useGrading.setState({ lastChange: null });
    if (saved && canUndo(lastChange, saved)) revise(saved, lastChange);
  }

  const undoLastChange = (): void =>
    reviseLastChange((saved, { before }) => saveAssignment({ ...saved, grades: before }));

  const removeEarlierRowsWithSameName = (): void =>
    reviseLastChange((saved, { after, namesakes }) => {
      const keptRows = after.filter((row) => !namesakes.has(row));
      changeGrades(saved, keptRows, text.removedNamesakes(namesakes.size));
    });

  function addGrades(id: string, rows: readonly GradeRow[]): void {
    const saved = loadAssignment(id);
    if (saved === undefined) return;
    const { replaced, namesakes } = matchBatch(saved.grades, rows);
    const keptRows = saved.grades.filter((row) => !replaced.has(row));
    changeGrades(saved, [...keptRows, ...rows], text.added(rows.length, replaced.size, namesakes.size), namesakes);
  }

  return {
    useGrading,
    gradeBatch,
    /** Leaves the grades as they were before the batch. */
    cancelGrading: (): void => stop(IDLE),
    clearGrades: (saved: SavedAssignment): void => changeGrades(saved, [], text.cleared),
    /** `row` is one of `saved.grades`. */
    removeGrade: (saved: SavedAssignment, row: GradeRow): void =>
      changeGrades(
        saved,
        saved.grades.filter((other) => other !== row),
        text.removed(row),
      ),
    removeEarlierRowsWithSameName,
    undoLastChange,
  };
}

async function readInput(input: readonly File[] | string): Promise<SubmittedFile[] | { readonly problem: string }> {
  if (typeof input === 'string') return [{ path: '', bytes: new TextEncoder().encode(input) }];
  if (input.reduce((sum, { size }) => sum + size, 0) > MAX_MEGABYTES * 1_000_000) return { problem: text.tooLarge };
  const files: SubmittedFile[] = [];
  for (const file of input) {
    const path = file.webkitRelativePath || file.name;
    const buffer = await file.arrayBuffer().catch(() => null);
    if (buffer === null) return { problem: text.unreadable(path) };
    files.push({ path, bytes: new Uint8Array(buffer) });
  }
  return files;
}
