import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createTempFolder } from '#cli/testing/session.ts';
import { repositoryRoot } from '../setup/install.ts';
import { listSlowestFiles, recordTime, TIMES_FILE_VARIABLE } from './file-times.ts';

let timesFile: string;
beforeEach(() => {
  const folder = createTempFolder();
  timesFile = folder.path('times');
  vi.stubEnv(TIMES_FILE_VARIABLE, timesFile);
  return () => folder.remove();
});
afterEach(() => void vi.unstubAllEnvs());

test('adds up the tests of a file, and lists the slowest file first', () => {
  recordTime(join(repositoryRoot, 'src', 'a.test.ts'), 9000);
  for (const milliseconds of [6000, 6260]) recordTime(join(repositoryRoot, 'e2e', 'b.spec.ts'), milliseconds);
  expect(listSlowestFiles(timesFile)).toEqual([
    'The 2 slowest of 2 test files:',
    '   12.3 s  e2e/b.spec.ts',
    '    9.0 s  src/a.test.ts',
  ]);
});

test('lists only 30 files', () => {
  for (let i = 1; i <= 31; i++) recordTime(join(repositoryRoot, `${i}.test.ts`), 1000 * i);
  const lines = listSlowestFiles(timesFile);
  expect([lines[0], lines.at(-1)]).toEqual(['The 30 slowest of 31 test files:', '    2.0 s  2.test.ts']);
});

test('lists nothing if no test has run', () => expect(listSlowestFiles(timesFile)).toEqual([]));
