/** `check`: runs scenarios and checks them against their expectations. */
import { locateFailure } from '../../../formats/scenario/file/failure-location.ts';
import type { History } from '../../../history/index.ts';
import { checkClients, VERDICT_LABELS } from '../../client-report.ts';
import { type Submission, findSubmissions } from './submissions.ts';
import { UsageError, readOptions } from '../../options.ts';
import { playInput } from '../../playback.ts';
import { readSource, type CliInput } from '../../input.ts';
import { stateHashText } from '../../summary.ts';
import { forbiddenChanges } from './task-changes.ts';
import { startDifferences } from './task-start.ts';
import { readTask, type HomeworkTask, type TaskFailure, unmetExpectations } from './task.ts';
import type { Terminal } from '../../terminal.ts';

export const checkHelp = `Check scenarios against their expectations, or grade homework.

Usage: raftarium check <scenario>...
       raftarium check <submission>... --expect <file>

Runs each scenario and prints one line with its result. Each failure is reported with
its file, its line, and the expected and actual values. If clients send reads or retry
commands, the result also says whether the client history is linearizable. To require a
linearizable history, add "linearizable": true to the scenario's expectations.

Arguments:
  <scenario>        A scenario file, a link, or the name of a built-in scenario
  <submission>      A link, a file that contains links, or a directory of such files.
                    Each link specifies a time in a run. Later events are not graded.

  Put links in quotes, because the shell treats # as the start of a comment.

Options:
  --expect <file>   Grade each submission against the task in this scenario file
  -h, --help        Print help

Grading:
  A submission must start from the task's cluster and follow the task's steps. If the
  task has questions, only the steps up to the last question are required. The final
  state must satisfy the task's "expect" field.
  A submission must keep the options and settings that the task specifies.
  Turning rules on or off is not allowed, and neither is restarting a server without
  its persistent state.
  If the task specifies no cluster and no steps, a submission can use any cluster and
  any options.

Examples:
  raftarium check lessons/*.json
  raftarium check submissions --expect task.json

Exit codes:
  0   All checks passed
  1   An expectation failed, a submission did not follow the task, or a safety property
      was violated unexpectedly
  2   An argument is invalid, or an input could not be read`;

export async function checkCommand(args: readonly string[], terminal: Terminal): Promise<number> {
  const { positionals: names, values } = readOptions(args, ['expect'], terminal);
  if (names.length === 0) throw new UsageError('The check command requires at least one file, link or scenario name.');
  const task = values['expect'] === undefined ? undefined : await readTask(values['expect']);
  const submissions =
    task === undefined
      ? names.map((name): Submission => ({ name, read: () => readSource(name) }))
      : names.flatMap(findSubmissions);
  let exitCode = 0;
  for (const [i, submission] of submissions.entries()) {
    terminal.progress(`Checking ${i + 1} of ${submissions.length}: ${submission.name}`);
    exitCode = Math.max(exitCode, await checkOne(submission, task, terminal));
  }
  terminal.progress('');
  return exitCode;
}

async function checkOne(
  { name, read }: Submission,
  task: HomeworkTask | undefined,
  terminal: Terminal,
): Promise<0 | 1 | 2> {
  let source: CliInput;
  try {
    source = await read();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    terminal.err(`UNREADABLE ${name}`);
    for (const line of error.lines) terminal.err(`  ${line}`);
    return 2;
  }
  // `notice` is a warning about the input, such as a different simulator version, or an empty string.
  const { history, failures, notice } = playInput(source, { task: task?.scenario });
  const failureLines = [
    ...failures.map((failure) => formatFailure(source, name, failure)),
    ...(task === undefined ? [] : grade(history, task).map((failure) => formatFailure(task, task.name, failure))),
  ];
  const lines = [...failureLines, notice].filter((line) => line !== '').map((line) => `  ${line}`);
  if (failureLines.length > 0) {
    for (const line of [`FAILED ${name}`, ...lines]) terminal.err(line);
    return 1;
  }
  const verdict = task !== undefined || expectsSomething(source) ? 'ok' : 'no expectations in';
  const clients = checkClients(history.end);
  const clientVerdict = clients === null ? '' : `, ${VERDICT_LABELS[clients.verdict.kind]}`;
  const result = `${verdict} ${name} (${history.end.events} events, state hash ${stateHashText(history)}${clientVerdict})`;
  for (const line of [result, ...lines]) terminal.out(line);
  return 0;
}

function grade(history: History, task: HomeworkTask): TaskFailure[] {
  const differences = startDifferences(history.end, task);
  const deviations = differences.length > 0 ? differences : forbiddenChanges(history, task);
  return [...deviations, ...unmetExpectations(history, task)];
}

const expectsSomething = (source: CliInput): boolean =>
  source.kind === 'scenario' && [source.scenario, ...source.scenario.steps].some(({ expect }) => expect.length > 0);

/** Formats a failure as `file:line:column: ...`, like a compiler error. Omits the position if there is none. */
function formatFailure(source: CliInput, name: string, failure: TaskFailure): string {
  const [position] = source.kind === 'scenario' ? locateFailure(source.text, [failure]) : [];
  if (position === undefined || position.line === 0) return `${name}: ${failure.problem}`;
  return `${name}:${position.line}:${position.column}: ${position.path}: ${failure.problem}`;
}
