// Builds a stage in a process of its own, so that stages use several cores, and a server doesn't keep their memory.
import { fork } from 'node:child_process';
import { constants, getPriority, setPriority } from 'node:os';
import { repositoryRoot } from '../../setup/install.mjs';
import { V8_OPTIONS } from '../../setup/v8-options.mjs';
import { STAGES } from './plan.mjs';

/** @typedef {import('./plan.mjs').StageResult} StageResult */

const SHUTDOWN_MS = 2000;

/**
 * @param {import('./plan.mjs').StageName} name
 * @param {Record<string, StageResult>} earlierResults
 * @param {boolean} isInBackground if true, the build gives way to other programs, and doesn't keep this process running
 * @returns {Promise<StageResult>}
 */
export function buildInProcess(name, earlierResults, isInBackground) {
  const child = fork(new URL('./process-entry.mjs', import.meta.url), [name], {
    cwd: repositoryRoot,
    // With any other NODE_ENV, Vite would bundle the development version of React.
    env: { ...process.env, NODE_ENV: 'production' },
    execArgv: V8_OPTIONS,
    serialization: 'advanced',
  });
  if (isInBackground && child.pid !== undefined) {
    setPriority(child.pid, Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
    child.unref();
    child.channel?.unref();
  }
  return new Promise((resolve, reject) => {
    const fail = (/** @type {string} */ cause) => reject(new Error(`Could not build ${STAGES[name].label}. ${cause}`));
    child
      .on('error', ({ message }) => fail(message))
      .on('exit', (_, signal) => {
        const cause = signal ? `Its process was stopped by ${signal}.` : 'The terminal shows the cause.';
        // Ctrl+C is no failure. It reaches the server too, which ends in the meantime.
        if (isInBackground) setTimeout(fail, SHUTDOWN_MS, cause).unref();
        else fail(cause);
      });
    child.once('message', (/** @type {StageResult} */ result) => {
      resolve(result);
      child.kill();
    });
    child.send(earlierResults);
  });
}
