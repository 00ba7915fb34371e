/** Runs `go test` so that it can be stopped together with the test that it starts. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';

export interface GoTestRun {
  /** The name or path of the `go` program. */
  readonly go: string;
  readonly args: readonly string[];
  readonly folder: string;
  /** Go cannot delete its temporary files if it is killed, so the caller provides their folder. */
  readonly tempFolder: string;
  readonly stopSignal: AbortSignal;
}

const isWindows = process.platform === 'win32';

/** Returns whether the command succeeded. */
export async function runGoTest(run: GoTestRun, onLine: (line: string) => void): Promise<boolean> {
  const { go, args, folder, tempFolder, stopSignal } = run;
  if (stopSignal.aborted) return false;
  const child = spawn(go, ['test', ...args], {
    cwd: folder,
    env: { ...process.env, GOTMPDIR: tempFolder },
    detached: !isWindows,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  function kill(): void {
    try {
      if (isWindows) spawnSync('taskkill', ['/pid', String(child.pid), '/t', '/f']);
      // A negative process id addresses the whole process group, which includes the test.
      else process.kill(-child.pid!, 'SIGKILL');
    } catch {
      // The processes have already exited.
    }
  }
  stopSignal.addEventListener('abort', kill);
  process.on('exit', kill);
  for (const input of [child.stdout, child.stderr]) createInterface({ input }).on('line', onLine);
  try {
    const [exitCode] = (await once(child, 'close')) as [number | null];
    return exitCode === 0;
  } finally {
    stopSignal.removeEventListener('abort', kill);
    process.off('exit', kill);
  }
}
