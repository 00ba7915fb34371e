/** `check`: reads scenarios and runs, plays them, and holds them to what is expected. */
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

export const checkHelp = `raftarium check <scenario files, links or library names ...>
raftarium check <links, files or folders ...> --expect FILE

Reads each, plays it, and holds it to what it expects: a line each, and a line for
each failure with file, line, and what is and should be. For a course's CI.
Where clients read or retry, the line says whether their history is linearizable;
to demand that, expect "linearizable": true.

  --expect FILE   homework: checks each submission against the task in this scenario file.
                  Files may have links in them, one or many, among any other text.
                  A link counts as it opens. Quote links: a shell takes # for a comment.

A submission must start from the task's cluster, play the task's opening steps (those up
to its last question, if it has one), and meet the task's "expect" at its end. It must not
switch rules, change options or settings that the task sets, or restart a server with
persistent state lost. A task without a cluster and steps accepts any cluster and options.

Exit code: 0 if all is well; 1 if an expectation failed, a submission did not follow its task,
or a safety property broke that was not expected to; 2 if one could not be read.`;

export async function checkCommand(args: readonly string[], terminal: Terminal): Promise<number> {
  const { names, values } = readOptions(args, ['expect'], terminal);
  if (names.length === 0) throw new UsageError('check wants one or more files.');
  const task = values['expect'] === undefined ? undefined : await readTask(values['expect']);
  const works =
    task === undefined
      ? names.map((name): Submission => ({ name, read: () => readSource(name) }))
      : names.flatMap(findSubmissions);
  let worst = 0;
  for (const [i, work] of works.entries()) {
    terminal.progress(`Checking ${i + 1} of ${works.length}: ${work.name}`);
    worst = Math.max(worst, await checkOne(work, task, terminal));
  }
  terminal.progress('');
  return worst;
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
  const { history, failures, notice } = playInput(source, { task: task?.scenario });
  const told = [
    ...failures.map((failure) => lineOf(source, name, failure)),
    ...(task === undefined ? [] : grade(history, task).map((failure) => lineOf(task, task.name, failure))),
  ];
  const lines = [...told, notice].filter((line) => line !== '').map((line) => `  ${line}`);
  if (told.length > 0) {
    for (const line of [`FAILED ${name}`, ...lines]) terminal.err(line);
    return 1;
  }
  const verdict = task !== undefined || expectsSomething(source) ? 'ok' : 'nothing was expected of';
  const clients = checkClients(history.end);
  const seen = clients === null ? '' : `, ${VERDICT_LABELS[clients.verdict.kind]}`;
  const result = `${verdict} ${name} (${history.end.events} events, state hash ${stateHashText(history)}${seen})`;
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

/** With its place in the file, as compilers write it; without one where it is about no part of it. */
function lineOf(source: CliInput, name: string, failure: TaskFailure): string {
  const [place] = source.kind === 'scenario' ? locateFailure(source.text, [failure]) : [];
  if (place === undefined || place.line === 0) return `${name}: ${failure.problem}`;
  return `${name}:${place.line}:${place.column}: ${place.path}: ${failure.problem}`;
}
