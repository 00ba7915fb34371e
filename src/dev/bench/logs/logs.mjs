// Measures the time and the peak memory of `raftarium log` on 100 MB of each kind of log.
import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { repositoryRoot } from '../../setup/install.mjs';
import { LONG_WAIT_MS } from '../harness/deadline.mjs';
import { PRINT_USAGE_ON_EXIT, readUsage } from '../harness/resource-usage.mjs';
import { LOG_GENERATORS } from './generators.mjs';

export const title = 'Reading a 100 MB log, Node';

const LOG_BYTES = 100_000_000;
const WRITE_BYTES = 1_000_000;

export async function measure() {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-bench-'));
  try {
    // The first call may have to bundle the CLI.
    runCli('--help');
    return Object.entries(LOG_GENERATORS).map(([metric, generateLines]) => {
      const path = join(folder, 'raft.log');
      writeLog(path, generateLines());
      const { userCPUTime, systemCPUTime, maxRSS } = runCli('log', path);
      rmSync(path);
      const seconds = (userCPUTime + systemCPUTime) / 1e6;
      const megabytes = Math.round((maxRSS * 1024) / 1e6);
      return {
        metric,
        value: `${seconds.toFixed(1)} s, ${megabytes} MB`,
        target: '< 10 s, < 500 MB',
        isTargetMet: seconds < 10 && megabytes < 500,
      };
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * @param {string} path
 * @param {Iterator<string, never>} lines
 */
function writeLog(path, lines) {
  for (let size = 0; size < LOG_BYTES;) {
    let text = '';
    while (text.length < WRITE_BYTES) text += `${lines.next().value}\n`;
    appendFileSync(path, text);
    size += text.length;
  }
}

/**
 * @param {string[]} args
 * @returns {NodeJS.ResourceUsage}
 */
function runCli(...args) {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [...PRINT_USAGE_ON_EXIT, `${repositoryRoot}/src/dev/raftarium.mjs`, ...args],
    { encoding: 'utf8', timeout: LONG_WAIT_MS },
  );
  if (status !== 0) throw new Error(`The CLI exited with ${status}.\n${stdout}${stderr}`);
  return readUsage(stderr);
}
