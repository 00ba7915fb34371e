/**
 * The API of the grading worker. `task` is the text of `task.json`. An invalid task fails with `invalidTask`. A task is
 * an instructor's assignment, and a submission is a student's answer to it.
 */
import type { FoundSubmission, Grade, GradeRow, SubmittedFile } from '../../grading/types.ts';
import type { Moment } from '../../history/index.ts';
import type { Run } from '../../sim/index.ts';

export type GradingErrorKind = 'invalidTask';

export interface GradingApi {
  /**
   * Finds the submissions in files, zip archives and pasted text. A submission is a link to a run, but a student who
   * handed in no link is listed too.
   */
  findSubmissions(params: { readonly files: readonly SubmittedFile[] }): readonly FoundSubmission[];
  /** The page grades one submission per request, so that it can show progress and cancel. */
  gradeSubmission(params: { readonly task: string; readonly submission: FoundSubmission }): GradeRow;
  /** Grades a run, such as the instructor's solution, up to `moment`. `task` may also be the copy that students get. */
  gradeRun(params: { readonly task: string; readonly run: Run; readonly moment: Moment }): Grade;
  /** Whether a student would pass without doing anything. */
  startMeetsGoals(params: { readonly task: string }): boolean;
}
