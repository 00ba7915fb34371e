/** `run`: plays one thing and says what became of it. */
import { createWriteStream, writeFileSync } from 'node:fs';
import { finished } from 'node:stream/promises';
import { serializeHistory } from '../../linearizability/index.ts';
import { clientHistory } from '../../sim/clients/client-history.ts';
import { pluralize } from '../../sim/util/english.ts';
import type { History, Moment } from '../../history/index.ts';
import { traceLines } from '../../formats/trace/index.ts';
import { clientLines } from '../client-report.ts';
import { optionsFlagHelp } from '../option-help.ts';
import { UsageError, readDuration, readNumber, readOptions, readSwitches } from '../options.ts';
import { playInput } from '../playback.ts';
import { resolveUserPath, readSource } from '../input.ts';
import { stateHashText, summaryLines, timeText } from '../summary.ts';
import type { Terminal } from '../terminal.ts';

export const runHelp = `raftarium run <scenario file, link or library name> [options]

Plays it and prints who led in which term, what was committed, what was broken,
and the hash of the state at its end. Where clients read or retry, it says whether
their history is linearizable. Quote links: a shell takes # for a comment.

  --seed N           another seed than its own (0 to 4294967295)
${optionsFlagHelp(100, 'with these on and the others off, whatever its own are')}
  --until 60s        go on to this simulated time (ms, s, min, h)
  --trace out.ndjson write every event and every changed server, a line each
  --history FILE     write what clients asked and were told, as raftarium history reads it

Files may be scenarios, traces, or runs as the tests print them.
Exit code: 0; 1 if an expectation failed or a safety property broke; 2 for bad input.
A history that is not linearizable fails only a scenario that expects "linearizable": true.`;

export async function runCommand(args: readonly string[], terminal: Terminal): Promise<number> {
  const { names, values } = readOptions(args, ['seed', 'options', 'until', 'trace', 'history'], terminal);
  const [name] = names;
  if (name === undefined || names.length > 1)
    throw new UsageError('run wants one file, link or name. Links want quotes.');
  const seed = values['seed'] === undefined ? undefined : readNumber('--seed', values['seed'], 0, 0xffff_ffff);
  const on = values['options'] === undefined ? undefined : readSwitches('--options', values['options']);
  const until = values['until'] === undefined ? undefined : readDuration('--until', values['until']);
  const source = await readSource(name);
  terminal.progress('Playing ...');
  const tell = ({ events, now }: Moment) => {
    terminal.progress(`Playing: ${events} events, ${timeText(now)}`);
  };
  const { history, failures, notice } = playInput(source, { seed, on, until, onProgress: tell });
  terminal.progress('');
  const title = source.kind === 'scenario' ? source.scenario.title : source.title;
  for (const line of [title, notice]) if (line !== '') terminal.out(line);
  for (const line of [...summaryLines(history), ...clientLines(history.end)]) terminal.out(line);
  terminal.out(`State hash: ${stateHashText(history)}`);
  if (values['trace'] !== undefined) await writeTrace(history, values['trace'], terminal);
  if (values['history'] !== undefined) saveHistory(history, values['history'], terminal);
  if (source.kind === 'scenario' && failures.length === 0) terminal.out('All expectations hold.');
  for (const { problem } of failures) terminal.err(`FAILED ${problem}`);
  return failures.length === 0 ? 0 : 1;
}

const unwritable = (name: string, error: unknown): UsageError =>
  new UsageError(`${name} cannot be written: ${error instanceof Error ? error.message : String(error)}`);

function saveHistory({ end }: History, name: string, terminal: Terminal): void {
  const { recorded } = clientHistory(end);
  try {
    writeFileSync(resolveUserPath(name), serializeHistory(recorded));
  } catch (error) {
    throw unwritable(name, error);
  }
  terminal.out(`History: ${name}, ${pluralize(recorded.length, 'operation', 'operations')}`);
}

/** Events between two words about how far it is. */
const EVENTS_PER_PROGRESS_REPORT = 1000;

async function writeTrace(history: History, name: string, terminal: Terminal): Promise<void> {
  const file = createWriteStream(resolveUserPath(name));
  const ended = finished(file);
  try {
    let written = 0;
    for (const line of traceLines(history)) {
      // Whoever writes faster than the disk takes it waits; a file that cannot be written ends it.
      if (!file.write(`${line}\n`)) await Promise.race([new Promise<void>((done) => file.once('drain', done)), ended]);
      if (++written % EVENTS_PER_PROGRESS_REPORT === 0)
        terminal.progress(`Trace: ${written} of ${history.end.events + 2} lines`);
    }
    file.end();
    await ended;
  } catch (error) {
    throw unwritable(name, error);
  }
  terminal.progress('');
  terminal.out(`Trace: ${name}, ${history.end.events + 2} lines`);
}
