/** `history`: checks what the clients of any key-value store saw for linearizability. */
import { defaultBudget, MOST_STEPS } from '../../linearizability/budget.ts';
import { checkHistory, type Conflict, readHistory } from '../../linearizability/index.ts';
import { counted } from '../../sim/english.ts';
import { BadInput, readNumber, readOptions } from './options.ts';
import { readInput } from './source.ts';
import type { Terminal } from './terminal.ts';

export const historyHelp = `raftarium history FILE [--initial TEXT]

Checks whether a history of a key-value store is linearizable: whether one order of its
operations explains all answers. FILE, or - for standard input, has one operation a line:

  {"client":0,"op":"put","key":"x","value":"1","call":10,"return":14}
  {"client":1,"op":"get","key":"x","result":"1","call":12,"return":16}
  {"client":1,"op":"append","key":"x","value":"2","call":17,"return":19}
  {"client":0,"op":"cas","key":"x","from":"12","to":"3","result":true,"call":20,"return":22}

There are also "delete" and "increment". "call" and "return" are numbers on one clock; equal
times count as concurrent. Without "return" nobody knows whether it happened. A get without
"result" was not answered; "result":null means that the key had no value.

  --initial TEXT   the value of keys that nobody has written; none if not given
  --budget N       give up after N million steps; by default 50, more for long histories

Exit code: 0 linearizable; 1 not linearizable; 2 bad input; 3 undecided.`;

const MILLION = 1_000_000;
const MOST_BUDGET = MOST_STEPS / MILLION;
const MOST_LINES = 500_000;
const MOST_SHOWN = 20;
const WIDEST = 240;

export async function history(args: readonly string[], terminal: Terminal): Promise<number> {
  const { names, values } = readOptions(args, ['initial', 'budget'], terminal);
  const [name] = names;
  if (name === undefined || names.length > 1) throw new BadInput('history wants one file, or - for standard input.');
  const millions = values['budget'] === undefined ? null : readNumber('--budget', values['budget'], 1, MOST_BUDGET);
  const text = await readInput(name);
  const written = text.trimEnd().split('\n', MOST_LINES + 1);
  if (written.length > MOST_LINES) throw new BadInput(`${name} has more than ${MOST_LINES} lines. Split it by key.`);
  const file = readHistory(text);
  if (!file.ok) throw new BadInput(`${name}:${file.line}: ${file.problem}`);
  const { operations, lines, warnings } = file;
  for (const [warning, line] of [...warnings].slice(0, MOST_SHOWN)) terminal.err(`${name}:${line}: ${warning}`);

  const budget = millions === null ? defaultBudget(operations.length) : millions * MILLION;
  const verdict = checkHistory(operations, { initial: values['initial'] ?? null, budget });
  const keys = new Set(operations.map(({ key }) => key));
  const size = `${counted(operations.length, 'operation', 'operations')} on ${counted(keys.size, 'key', 'keys')}`;
  const quote = (heading: string, indexes: readonly number[]): void => {
    if (indexes.length > 0) terminal.out(heading);
    if (indexes.length > MOST_SHOWN) terminal.out(`  (the last ${MOST_SHOWN})`);
    for (const i of indexes.slice(-MOST_SHOWN))
      terminal.out(`  ${name}:${lines[i]}: ${shortened(written[lines[i]! - 1]!.trim())}`);
  };

  switch (verdict.kind) {
    case 'linearizable':
      terminal.out(`Linearizable: ${size}.`);
      return 0;
    case 'notLinearizable': {
      const { conflict } = verdict;
      const { length } = conflict.operations;
      terminal.out(`Not linearizable: ${size}.`);
      quote(
        `No order explains ${length === 1 ? 'this operation' : `these ${length} operations`}:`,
        conflict.operations,
      );
      quote('What was seen was written here:', conflict.background);
      if (conflict.kind !== 'other') terminal.out(sentenceOf(conflict, lines));
      if (!conflict.minimal) terminal.out('Fewer of them may be enough; the budget ended before that was settled.');
      const last = operations[conflict.operations.at(-1)!]!;
      if (
        conflict.kind === 'neverWritten' &&
        last.op === 'get' &&
        last.result === '' &&
        values['initial'] === undefined
      ) {
        terminal.out('If keys begin as the empty text, add --initial "".');
      }
      return 1;
    }
    case 'undecided':
      terminal.out(`Undecided: ${size}.`);
      quote(
        `The budget ended on key ${JSON.stringify(verdict.key)}, with ${counted(verdict.open, 'operation', 'operations')} open here:`,
        [verdict.at],
      );
      if (budget < MOST_STEPS) terminal.out(`--budget ${MOST_BUDGET} searches longer.`);
      return 3;
  }
}

function sentenceOf(conflict: Exclude<Conflict, { kind: 'other' }>, lines: readonly number[]): string {
  const read = `line ${lines[conflict.read]}`;
  switch (conflict.kind) {
    case 'staleRead':
      return `A stale read: the write of line ${lines[conflict.write]} was done before ${read} was called, which saw an older value.`;
    case 'backInTime':
      return `Reads go back in time: line ${lines[conflict.earlier]} was answered before ${read} was called, which saw an older value.`;
    case 'executedTwice':
      return `The answer of ${read} fits if the write of line ${lines[conflict.write]} was executed twice.`;
    case 'neverWritten':
      return `No writes that were called until then lead to the answer of ${read}.`;
  }
}

/** Values that grow by appends differ at their ends, so the middle is left out. */
const shortened = (line: string): string =>
  line.length <= WIDEST ? line : `${line.slice(0, WIDEST / 2)}…${line.slice(-WIDEST / 2)}`;
