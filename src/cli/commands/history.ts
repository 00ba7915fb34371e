/** `history`: checks what the clients of any key-value store saw for linearizability. */
import { readHistory } from '../../formats/history-file/reader.ts';
import {
  describeSize,
  explainConflict,
  positionOf,
  quoteSource,
  suggestInitial,
} from '../../formats/history-file/report.ts';
import { defaultBudget, MAX_STEPS } from '../../linearizability/budget.ts';
import { checkHistory } from '../../linearizability/index.ts';
import { pluralize } from '../../sim/util/english.ts';
import { UsageError, readNumber, readOptions } from '../options.ts';
import { readTextFile } from '../input.ts';
import type { Terminal } from '../terminal.ts';

export const historyHelp = `raftarium history FILE [--order] [--initial TEXT] [--budget N]

Checks whether a history of a key-value store is linearizable: whether one order of its
operations explains all results. FILE, or - for standard input, has one operation per line:

  {"client":0,"op":"put","key":"x","value":"1","call":10,"return":14}
  {"client":1,"op":"get","key":"x","result":"1","call":12,"return":16}
  {"client":1,"op":"append","key":"x","value":"2","call":17,"return":19}
  {"client":0,"op":"cas","key":"x","from":"12","to":"3","result":true,"call":20,"return":22}

"op" can also be "delete" or "increment"; "read" means "get", and "write" and "set" mean "put".
"call" and "return" are numbers on one clock; equal times count as concurrent. Without "return",
or with "result":"timeout", the outcome is unknown. "result":null means that the key had no value.

FILE can also be a JSON array, a Jepsen or Knossos history in EDN, or a Jepsen text log.

  --order          print a linearization order if the history is linearizable
  --initial TEXT   the value of keys that were never written; by default they have no value
  --budget N       give up after N million steps; by default 50, more for long histories

Exit code: 0 linearizable; 1 not linearizable; 2 bad input; 3 undecided.`;

const MILLION = 1_000_000;
const MAX_BUDGET = MAX_STEPS / MILLION;
const MAX_SHOWN = 20;

export async function historyCommand(args: readonly string[], terminal: Terminal): Promise<number> {
  const { names, values, flags } = readOptions(args, ['initial', 'budget'], terminal, ['order']);
  const [name] = names;
  if (name === undefined || names.length > 1) throw new UsageError('history wants one file, or - for standard input.');
  const millions = values['budget'] === undefined ? null : readNumber('--budget', values['budget'], 1, MAX_BUDGET);
  const initial = values['initial'] ?? null;
  const file = readHistory(await readTextFile(name), initial);
  if (!file.ok) {
    const problem = `${name}${file.line > 0 ? `:${file.line}` : ''}: ${file.problem}`;
    throw new UsageError(file.source === '' ? problem : [problem, `  ${file.source}`]);
  }
  const { operations } = file;
  for (const [warning, line] of file.warnings) terminal.err(`${name}:${line}: ${warning}`);

  const budget = millions === null ? defaultBudget(operations.length) : millions * MILLION;
  const verdict = checkHistory(operations, { initial, budget });
  const size = describeSize(file);
  const cite = (index: number): string =>
    `${name}:${positionOf(file, index)}: ${quoteSource(file.text, file.spans[index]!)}`;
  const quote = (heading: string, indexes: readonly number[]): void => {
    if (indexes.length > 0) terminal.out(heading);
    if (indexes.length > MAX_SHOWN) terminal.out(`  (the last ${MAX_SHOWN})`);
    for (const index of indexes.slice(-MAX_SHOWN)) terminal.out(`  ${cite(index)}`);
  };

  switch (verdict.kind) {
    case 'linearizable': {
      terminal.out(`Linearizable: ${size}.`);
      if (!flags.has('order')) return 0;
      const { order } = verdict;
      if (order.length > 0) terminal.out('One valid linearization order:');
      for (const [i, index] of order.entries()) terminal.out(`  ${i + 1}. ${cite(index)}`);
      const omitted = operations.length - order.length;
      if (omitted > 0) {
        terminal.out(`The order leaves out ${pluralize(omitted, 'operation', 'operations')} with an unknown outcome.`);
      }
      return 0;
    }
    case 'notLinearizable': {
      const { conflict } = verdict;
      const { length } = conflict.operations;
      terminal.out(`Not linearizable: ${size}.`);
      quote(
        `No order explains ${length === 1 ? 'this operation' : `these ${length} operations`}:`,
        conflict.operations,
      );
      quote('The values that they saw were written here:', conflict.background);
      for (const sentence of explainConflict(file, conflict)) terminal.out(sentence);
      const suggested = initial === null ? suggestInitial(file, conflict) : null;
      if (suggested !== null)
        terminal.out(`If keys start with the value "${suggested}", add --initial "${suggested}".`);
      return 1;
    }
    case 'undecided':
      terminal.out(`Undecided: ${size}.`);
      quote(
        `The budget ended on key ${JSON.stringify(verdict.key)}, with ${pluralize(verdict.open, 'operation', 'operations')} open here:`,
        [verdict.at],
      );
      if (budget < MAX_STEPS) terminal.out(`--budget ${MAX_BUDGET} searches longer.`);
      return 3;
  }
}
