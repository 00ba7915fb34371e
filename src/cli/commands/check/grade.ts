/** `check --expect`: grades submissions against an assignment. */
import { checkTask } from '#board/authoring/task-check.ts';
import { findCurrentItems } from '#content/homework/course.ts';
import { playLessonRun } from '#content/homework/run-player.ts';
import { readAssignment } from '#formats/assignment/file.ts';
import type { Assignment, TaskAssignment } from '#formats/assignment/types.ts';
import type { CurrentItems } from '#grading/boards.ts';
import { type PreparedAssignment, prepareAssignment } from '#grading/grader.ts';
import { CLI_LIMITS } from '#grading/limits.ts';
import { formatProblem, parseReplayInput } from '#grading/replay/input.ts';
import { createReport, type GradeReport, RESULT_LABELS, resultOf, writeGradesCsv } from '#grading/report.ts';
import type { PreparedRunAssignment } from '#grading/run-assignment/prepared.ts';
import { gradeSubmission } from '#grading/submission-grader.ts';
import { NO_LINK_IN_FILE } from '#grading/submissions/finder.ts';
import { studentLabel } from '#grading/students.ts';
import type { FoundSubmission, GradeRow } from '#grading/types.ts';
import { EXIT_CODES } from '../../exit-codes.ts';
import { readSource, readTextFile } from '../../input.ts';
import { resolveUserPath, statUserPath } from '../../user-path.ts';
import { type ParsedArguments, UsageError } from '../../options.ts';
import type { Terminal } from '../../terminal.ts';
import { prepareExport, saveExport, saveFile } from './grades-file.ts';
import { startResourceGuard } from './resource-guard.ts';
import { formatFailure, printRunResult, printUnreadable } from './run-result.ts';
import { collectSubmissions } from './submissions.ts';

export const EXIT_CODE_BY_STATUS: Readonly<Record<GradeRow['status'], number>> = {
  passed: EXIT_CODES.success,
  failed: EXIT_CODES.failure,
  unreadable: EXIT_CODES.invalidInput,
};
const MAX_NAME_WIDTH = 32;
const NO_RUN_IN_FILE = 'The file does not contain a link to a run.';

export async function gradeCommand(args: ParsedArguments, assignmentPath: string, terminal: Terminal): Promise<number> {
  const { positionals: submissionArguments, values } = args;
  const { csv: csvName, gradebook: gradebookName } = values;
  const assignment = prepareAssignment(await loadAssignment(assignmentPath, terminal));
  const inputs = [assignmentPath, gradebookName, ...submissionArguments].filter((name) => name !== undefined);
  if (csvName !== undefined && inputs.some((name) => resolveUserPath(name) === resolveUserPath(csvName)))
    throw new UsageError(`--csv would overwrite the input ${csvName}. Choose another file name.`);
  const exporter = prepareExport(args, assignment.title);
  const nonSubmissionFiles = [assignmentPath, csvName, gradebookName].filter((name) => name !== undefined);
  const { byStudent: submissions, byFile: runsByFile } = await collectSubmissions(
    submissionArguments,
    nonSubmissionFiles,
  );
  if (submissions.length === 0) throw new UsageError('No submissions were found.');
  const hasSubmissionLinks = submissions.some(
    ({ content }) => content.kind === 'link' && content.link.startsWith('#submission/'),
  );
  if (assignment.kind === 'run' && csvName === undefined && !hasSubmissionLinks) {
    const exitCode = await checkRuns(runsByFile, assignment, assignmentPath, terminal);
    noteStudentsWithoutLinks(submissions, runsByFile, terminal);
    return exitCode;
  }

  // A mistyped argument is not a student, and must not replace the saved grades.
  for (const { source, content } of submissions) {
    if (
      content.kind === 'missing' &&
      submissionArguments.includes(source) &&
      statUserPath(resolveUserPath(source)) === undefined
    )
      throw new UsageError(content.problem);
  }
  const rows: GradeRow[] = [];
  const currentItems = assignment.kind === 'course' ? await findCurrentItems(assignment, playLessonRun) : [];
  for (const [i, submission] of submissions.entries()) {
    const label = `Grading ${i + 1} of ${submissions.length}`;
    rows.push((await gradeWithProgress(assignment, submission, label, terminal, currentItems)).row);
  }
  terminal.progress('');
  const report = createReport(rows);
  printReport(report, terminal);
  if (exporter) saveExport(csvName!, exporter(report), terminal);
  else if (csvName !== undefined) saveFile(csvName, writeGradesCsv(report), terminal);
  return rows.reduce((code, { status }) => Math.max(code, EXIT_CODE_BY_STATUS[status]), 0);
}

/** The assignment can also be a built-in scenario. Throws `UsageError`. */
async function loadAssignment(name: string, terminal: Terminal): Promise<Assignment> {
  if (/#assignment\//i.test(name))
    throw new UsageError('--expect requires the task’s file. The link for students does not contain the answers.');
  const isFile = name !== '' && statUserPath(resolveUserPath(name))?.isDirectory() === false;
  const text = isFile ? await readTextFile(name) : '';
  const input = isFile ? parseReplayInput(name, text) : await readSource(name);
  if ('run' in input) throw new UsageError(`--expect requires a scenario file, but “${name}” is a recorded run.`);
  if ('position' in input)
    terminal.err(`Note: The task is the whole scenario, so the “at” parameter in “${name}” has no effect.`);
  const parsed = readAssignment('text' in input ? input.text : text);
  if (!parsed.ok) throw new UsageError(parsed.problems.map((problem) => formatProblem(name, problem)));
  const problem = parsed.assignment.kind === 'task' ? findTaskProblem(parsed.assignment, terminal) : '';
  if (problem !== '') throw new UsageError(`${name}: ${problem}`);
  return parsed.assignment;
}

function findTaskProblem({ start, rules }: TaskAssignment, terminal: Terminal): string {
  try {
    const checked = checkTask({ run: start.run, start: start.moment }, rules);
    if (checked.ok) return '';
    if (checked.warning === undefined) return checked.problem;
    terminal.err(`Warning: ${checked.warning}`);
    return '';
  } catch (error) {
    return (error as Error).message;
  }
}

/** Prints one result per run, without names or scores. Scripts rely on this output for plain links to runs. */
async function checkRuns(
  runs: readonly FoundSubmission[],
  assignment: PreparedRunAssignment,
  assignmentPath: string,
  terminal: Terminal,
): Promise<number> {
  let exitCode: number = EXIT_CODES.success;
  for (const [i, submission] of runs.entries()) {
    const { source } = submission;
    const label = `Checking ${i + 1} of ${runs.length}: ${source}`;
    const { row, outcome } = await gradeWithProgress(assignment, submission, label, terminal);
    exitCode = Math.max(exitCode, EXIT_CODE_BY_STATUS[row.status]);
    if ('problems' in outcome)
      printUnreadable(source, row.reason === NO_LINK_IN_FILE ? [NO_RUN_IN_FILE] : outcome.problems, terminal);
    if ('history' in outcome) {
      const failureLines = outcome.gradingFailures.map((failure) =>
        formatFailure(assignmentPath, assignment.text, failure),
      );
      printRunResult(source, outcome, failureLines, terminal);
    }
  }
  terminal.progress('');
  return exitCode;
}

/** Names the students who appear without a link in a list of submissions. `checkRuns` prints no result for them. */
function noteStudentsWithoutLinks(
  submissions: readonly FoundSubmission[],
  checkedRuns: readonly FoundSubmission[],
  terminal: Terminal,
): void {
  const checkedSources = new Set(checkedRuns.map(({ source }) => source));
  const skipped = submissions.filter(
    ({ content, source }) => content.kind === 'missing' && !checkedSources.has(source),
  );
  for (const { name, source } of skipped) terminal.err(`Note: ${source} has no link for ${name || 'this student'}.`);
  if (skipped.length > 0) terminal.err('Note: Pass --csv to get a result for every student.');
}

/** Grades one submission within the limits of the command line. `label` starts the progress text. */
function gradeWithProgress(
  assignment: PreparedAssignment,
  submission: FoundSubmission,
  label: string,
  terminal: Terminal,
  currentItems: CurrentItems = [],
): ReturnType<typeof gradeSubmission> {
  terminal.progress(label);
  return gradeSubmission(assignment, submission, {
    currentItems,
    eventLimit: CLI_LIMITS.events,
    findStopReason: startResourceGuard(),
    onProgress: ({ events }) => terminal.progress(`${label} (${events} events)`),
  });
}

function printReport({ rows, summaryText }: GradeReport, terminal: Terminal): void {
  const nameWidth = rows.reduce((width, row) => Math.max(width, Math.min(studentLabel(row).length, MAX_NAME_WIDTH)), 0);
  const labelOf = (row: GradeRow): string => RESULT_LABELS[resultOf(row)];
  const labelWidth = Math.max(RESULT_LABELS.unreadable.length, ...new Set(rows.map((row) => labelOf(row).length)));
  for (const row of rows) {
    const { name, score, maxScore, status, reason, notes, source } = row;
    const scoreText = `${(status === 'unreadable' ? '-' : String(score)).padStart(String(maxScore).length)}/${maxScore}`;
    const sourceNote = status === 'unreadable' && source !== name ? [`(${source})`] : [];
    const label = labelOf(row).padEnd(labelWidth);
    const explanation = row.explanation
      ? [row.explanation.text ? `Explanation: “${row.explanation.text}”` : 'No explanation.']
      : [];
    terminal.out(
      [
        studentLabel(row).padEnd(nameWidth),
        scoreText,
        label,
        [reason, ...notes, ...explanation, ...sourceNote].join(' '),
      ].join('  '),
    );
  }
  terminal.out('');
  terminal.out(summaryText);
}
