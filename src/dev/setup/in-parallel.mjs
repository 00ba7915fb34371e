import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { PassThrough } from 'node:stream';

/**
 * Runs sequences of shell commands at the same time, and prints their output one sequence after the other. A sequence
 * ends at its first failure.
 * @param {readonly (readonly string[])[]} sequences
 * @param {NodeJS.ProcessEnv} env
 * @returns {Promise<number>} the exit code, which is 1 if any command failed
 */
export async function runInParallel(sequences, env) {
  const runs = sequences.map((commands, i) => {
    const output = new PassThrough();
    return { output, failure: runUntilFailure(commands, env, i === 0 ? null : output).finally(() => output.end()) };
  });
  for (const { output } of runs) for await (const data of output) process.stdout.write(data);
  const failedCommands = (await Promise.all(runs.map(({ failure }) => failure))).filter((command) => command !== null);
  for (const command of failedCommands) console.error(`Failed: ${command}`);
  return failedCommands.length > 0 ? 1 : 0;
}

/**
 * @param {readonly string[]} commands
 * @param {NodeJS.ProcessEnv} env
 * @param {PassThrough | null} output null gives the commands the terminal
 * @returns {Promise<string | null>} the command that failed
 */
async function runUntilFailure(commands, env, output) {
  for (const command of commands) {
    const child = spawn(command, { shell: true, env, stdio: output ? ['ignore', 'pipe', 'pipe'] : 'inherit' });
    // Unlike `pipe`, this doesn't pause the command until its output is printed.
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', (data) => output?.write(data));
    const [status] = await once(child, 'close');
    if (status !== 0) return command;
  }
  return null;
}
