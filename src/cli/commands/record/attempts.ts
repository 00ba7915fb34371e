/** Runs the instrumented tests once or repeatedly, and keeps the output of the run that matters. */
import { copyFileSync, createWriteStream, rmSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { removeTerminalCodes } from '../../../log-analysis/input/terminal-codes.ts';
import { pluralize } from '../../../sim/util/english.ts';
import { UsageError } from '../../options.ts';
import type { Terminal } from '../../terminal.ts';
import { type GoTestRun, runGoTest } from './go-process.ts';

export interface AttemptOptions {
  readonly count: number;
  readonly jobs: number;
  /** The recording is compressed if its name ends with `.gz`. */
  readonly outPath: string;
}

/** The recorder starts its lines with the record separator, a control character that a lab doesn't print. */
const RECORDER_LINE_START = '\u001eRAFT {';
const BLOCKED_EVENT = /"event":"blocked","text":"(.*)"\}$/;
const BATCH_LENGTH = 65_536;

/** Separates the lab's own output from a line of the recorder. The lab may not have ended its last line. */
function splitLine(line: string): { ownText: string | null; eventLine: string | null } {
  const start = line.indexOf(RECORDER_LINE_START);
  if (start < 0) return { ownText: line, eventLine: null };
  return { ownText: start === 0 ? null : line.slice(0, start), eventLine: line.slice(start + 1) };
}

function echo(line: string, terminal: Terminal): void {
  const { ownText, eventLine } = splitLine(line);
  if (ownText !== null) terminal.out(removeTerminalCodes(ownText).replaceAll('\t', '    '));
  const blocked = BLOCKED_EVENT.exec(eventLine ?? '')?.[1];
  if (blocked !== undefined) terminal.err(`${blocked} If the test hangs, press Ctrl+C to see the report.`);
}

/** State lines that the lab prints by itself are marked, so that they aren't read as the recorder's. */
function toRecordedText(line: string): string {
  const { ownText, eventLine } = splitLine(line);
  const markedText =
    ownText === null ? '' : `${ownText.replaceAll(/raft(?=[\]:=]{0,2}\s*\{)/gi, '$& (not recorded)')}\n`;
  return eventLine === null ? markedText : `${markedText}${eventLine}\n`;
}

async function recordTo(
  path: string,
  isCompressed: boolean,
  run: GoTestRun,
  onLine: (line: string) => void,
): Promise<boolean> {
  const stream = isCompressed ? createGzip() : new PassThrough();
  let batch = '';
  const passes = runGoTest(run, (line) => {
    onLine(line);
    batch += toRecordedText(line);
    if (batch.length < BATCH_LENGTH) return;
    stream.write(batch);
    batch = '';
  }).finally(() => stream.end(batch));
  const [hasPassed] = await Promise.all([passes, pipeline(stream, createWriteStream(path))]);
  return hasPassed;
}

/**
 * Returns whether every run passed. It keeps the first failure, and otherwise the last run. After an interruption, it
 * keeps the run that had started first, which is the one that hangs if any does.
 */
export async function recordAttempts(run: GoTestRun, options: AttemptOptions, terminal: Terminal): Promise<boolean> {
  const { count, jobs, outPath } = options;
  const stopOthers = new AbortController();
  const stop = AbortSignal.any([run.stop, stopOthers.signal]);
  const pathOf = (attempt: number): string => join(run.tempFolder, `attempt-${attempt}`);
  const stopped: number[] = [];
  let [started, passed] = [0, 0];
  let hasCluster = false;
  let failure: number | undefined;
  let lastPass: number | undefined;
  const showProgress = (): void => terminal.progress(`${passed} of ${count} runs passed, ${started - passed} running`);

  async function work(): Promise<void> {
    while (started < count && !stop.aborted && (hasCluster || passed === 0)) {
      const attempt = ++started;
      if (count > 1) showProgress();
      const onLine = (line: string): void => {
        hasCluster ||= line.includes(RECORDER_LINE_START);
        if (count === 1) echo(line, terminal);
      };
      if (await recordTo(pathOf(attempt), outPath.endsWith('.gz'), { ...run, stop }, onLine)) {
        if (lastPass !== undefined) rmSync(pathOf(lastPass));
        lastPass = attempt;
        passed++;
      } else if (stop.aborted) stopped.push(attempt);
      else {
        failure = attempt;
        stopOthers.abort();
      }
    }
  }
  await Promise.all(Array.from({ length: jobs }, work));
  terminal.progress('');
  if (!hasCluster && failure === undefined)
    throw new UsageError(
      run.stop.aborted
        ? 'Stopped before a test had started.'
        : 'No test started a cluster, so nothing was recorded. Check the pattern after -run.',
    );
  if (count > 1) {
    const passes = `${pluralize(passed, 'run', 'runs')} passed.`;
    terminal.out(failure === undefined ? passes : `Run ${failure} of ${count} failed, and ${passes}`);
  }
  copyFileSync(pathOf(failure ?? (stopped.length > 0 ? Math.min(...stopped) : lastPass!)), outPath);
  return passed === count;
}
