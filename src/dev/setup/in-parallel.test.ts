import { expect, onTestFinished, test, vi } from 'vitest';
import { createTempFolder } from '../../cli/testing/session.ts';
import { runInParallel } from './in-parallel.mjs';

async function run(...sequences: string[][]) {
  const folder = createTempFolder();
  onTestFinished(() => folder.remove());
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const failed = await runInParallel(sequences, { ...process.env, FOLDER: folder.path('') });
  return { failed, output: write.mock.calls.map(([data]) => data).join('') };
}

const script = (code: string) => `node -e "process.chdir(process.env.FOLDER); ${code}"`;

test('prints the output in order, although the last sequence finishes first', async () => {
  const { failed, output } = await run(
    [],
    [script("while (!fs.existsSync('done') && fs.existsSync(process.cwd())); console.log('a')")],
    [script("process.stdout.write('b'.repeat(500000), () => fs.writeFileSync('done', ''))")],
  );
  expect([failed, output.slice(0, 3), output.length]).toEqual([[], 'a\nb', 500_002]);
});

test('a failure is reported, and ends only its own sequence', async () => {
  const { failed, output } = await run(['exit 3'], ['echo before', 'exit 4', 'echo after']);
  expect([failed, output.trim()]).toEqual([['exit 3', 'exit 4'], 'before']);
});
