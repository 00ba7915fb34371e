/** The command line: which command, and what its answer means to whoever called it. */
import { checkCommand, checkHelp } from './commands/check/check.ts';
import { historyCommand, historyHelp } from './commands/history.ts';
import { UsageError } from './options.ts';
import { runCommand, runHelp } from './commands/run.ts';
import { searchCommand, searchHelp } from './commands/search/search.ts';
import { swarmCommand, swarmHelp } from './commands/swarm.ts';
import { escapingTerminal, type Terminal } from './terminal.ts';

const COMMANDS = {
  run: { work: runCommand, help: runHelp },
  check: { work: checkCommand, help: checkHelp },
  swarm: { work: swarmCommand, help: swarmHelp },
  history: { work: historyCommand, help: historyHelp },
  search: { work: searchCommand, help: searchHelp },
} as const;

const HELP = `Raftarium without a browser: the same Raft, the same simulated world.

  raftarium run <file, link or name>   play a scenario, say what became of it
  raftarium check <files ...>          hold scenarios to what they expect
  raftarium swarm                      random faults, watched by all checks
  raftarium history <file>             check what clients saw for linearizability
  raftarium search <run> --can "..."   try all runs from there on, within bounds

Installed it is called npx raftarium, and serves the page where no command follows
(--port, --host). In its sources it is called npm run raftarium --.

Each takes --help. Exit code: 0; 1 if an expectation or a property failed; 2 for bad input;
3 if it is undecided.`;

const HELP_FLAGS: readonly string[] = ['--help', '-h'];

/** The exit code. */
export async function runCli(args: readonly string[], output: Terminal): Promise<number> {
  const terminal = escapingTerminal(output);
  const asks = args.find((arg) => HELP_FLAGS.includes(arg)) !== undefined || args[0] === 'help';
  const [name, ...rest] = args[0] === 'help' ? args.slice(1) : args;
  const command = isCommand(name) ? COMMANDS[name] : undefined;
  if (asks || name === undefined) {
    for (const line of (command?.help ?? HELP).split('\n')) terminal.out(line);
    return asks ? 0 : 2;
  }
  if (command === undefined) {
    terminal.err(
      `There is no command “${name}”. The commands are ${Object.keys(COMMANDS).join(', ')}; --help explains them.`,
    );
    return 2;
  }
  try {
    return await command.work(rest, terminal);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    terminal.progress('');
    for (const line of error.lines) terminal.err(line);
    return 2;
  }
}

const isCommand = (name: string | undefined): name is keyof typeof COMMANDS =>
  name !== undefined && Object.hasOwn(COMMANDS, name);
