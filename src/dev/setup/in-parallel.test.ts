import { expect, onTestFinished, test, vi } from 'vitest';
import { createTempFolder } from '../../cli/testing/session.ts';
import { runInParallel } from './in-parallel.mjs';

async function run(...sequences: string[][]) {
  const folder = createTempFolder();
  onTestFinished(() => folder.remove());
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const error = vi.spyOn(console, 'error').mockReturnValue();
  const status = await runInParallel(sequences, { ...process.env, FOLDER: folder.path('') });
  return { status, errors: error.mock.calls.flat(), output: write.mock.calls.map(([data]) => data).join('') };
}

const script = (code: string) => `node -e "process.chdir(process.env.FOLDER); ${code}"`;

test('prints the output in order, although the last sequence finishes first', async () => {
  const { status, output } = await run(
    [],
    [script("while (!fs.existsSync('done') && fs.existsSync(process.cwd())); console.log('a')")],
    [script("process.stdout.write('b'.repeat(500000), () => fs.writeFileSync('done', ''))")],
  );
  expect([status, output.slice(0, 3), output.length]).toEqual([0, 'a\nb', 500_002]);
});

test.each([
  ['exit 3', 'exit 0'],
  ['exit 0', 'exit 3'],
])('fails and names the command, given %s and %s', async (first, second) =>
  expect(await run([first], [second])).toMatchObject({ status: 1, errors: ['Failed: exit 3'] }),
);

test('a failure is reported, and ends only its own sequence', async () => {
  const { errors, output } = await run(['exit 3'], ['echo before', 'exit 4', 'echo after']);
  expect([errors, output.trim()]).toEqual([['Failed: exit 3', 'Failed: exit 4'], 'before']);
});
