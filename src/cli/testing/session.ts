/** Test helpers that run the CLI with captured output and manage temporary files. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runCli } from '../cli.ts';
import { startFakeThread } from './fake-thread.ts';

export async function callCli(...args: readonly string[]) {
  const [out, err]: [string[], string[]] = [[], []];
  const code = await runCli(
    args,
    { out: (line) => out.push(line), err: (line) => err.push(line), progress: () => {} },
    startFakeThread,
  );
  return { code, out: out.join('\n'), err: err.join('\n') };
}

export interface TempFolder {
  path(name: string): string;
  /** Writes a file and returns its path. */
  writeFile(name: string, content: string | Uint8Array): string;
  remove(): void;
}

export function createTempFolder(): TempFolder {
  const root = mkdtempSync(join(tmpdir(), 'raftarium-'));
  const path = (name: string) => join(root, name);
  return {
    path,
    writeFile(name, content) {
      writeFileSync(path(name), content);
      return path(name);
    },
    remove() {
      rmSync(root, { recursive: true });
    },
  };
}

/**
 * Returns a scenario in which time doesn't pass by itself (a manual clock). It elects S1, runs `steps`, and then checks
 * `expect`.
 */
export const scenarioText = (expect: object, steps: readonly object[] = []): string =>
  JSON.stringify(
    {
      raftarium: 1,
      title: 'A test',
      cluster: { servers: 3, seed: 1, clock: 'manual' },
      steps: [{ do: 'elect', server: 'S1', via: ['S2'] }, ...steps],
      expect,
    },
    null,
    2,
  );
