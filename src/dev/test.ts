/**
 * `npm test`, and `npm run test:extended` with `--extended`. Both install missing packages, so they work in a fresh
 * clone.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorLine } from '#cli/escape-controls.ts';
import { installMissingPackages } from './setup/install.ts';
import { commandsFor, describeCommand, type TestCommand } from './setup/test-suites.ts';
import { listSlowestFiles, TIMES_FILE_VARIABLE } from './testing/file-times.ts';

const commands = readCommands();
installMissingPackages();

using timesFolder = mkdtempDisposableSync(join(tmpdir(), 'raftarium-times-'));
const timesFile = join(timesFolder.path, 'times.jsonl');
const failedCommand = commands.find((command) => !passes(command));
for (const line of listSlowestFiles(timesFile)) console.log(line);
if (failedCommand) {
  console.error(`Failed: ${describeCommand(failedCommand)}`);
  process.exitCode = 1;
}

function passes(command: TestCommand): boolean {
  console.log(`Running ${describeCommand(command)}`);
  const env = { ...process.env, ...command.variables, [TIMES_FILE_VARIABLE]: timesFile };
  return spawnSync(command.line, { shell: true, stdio: 'inherit', env }).status === 0;
}

function readCommands(): readonly TestCommand[] {
  try {
    return commandsFor(process.argv.slice(2));
  } catch (error) {
    console.error(errorLine(error));
    return process.exit(2);
  }
}
