import { execFileSync } from 'node:child_process';
import { range } from 'd3';
import { expect, test } from 'vitest';

/** The module reads its variables once, so each case needs a process. */
function casesWith(variables: Record<string, string>) {
  const code = `
    import { HAS_ALL_DEFAULT_SEEDS, sampleOf, seedsFor } from '${new URL('cases.ts', import.meta.url)}';
    console.log(JSON.stringify({
      seeds: seedsFor(11, 2),
      sample: sampleOf([...'abcdefgh'], { offset: 6, isRequired: (letter) => letter === 'd' }).join(''),
      hasAllDefaultSeeds: HAS_ALL_DEFAULT_SEEDS,
    }));`;
  const unset = { RAFTARIUM_FULL: undefined, RAFTARIUM_SEED: undefined, RAFTARIUM_TIMES: undefined };
  const env = { ...process.env, ...unset, ...variables };
  return JSON.parse(execFileSync(process.execPath, ['--input-type=module', '-e', code], { env, encoding: 'utf8' }));
}

test.each([
  [{}, range(3, 6), 'bdg', false],
  [{ RAFTARIUM_FULL: '1' }, range(3, 14), 'abcdefgh', true],
  [{ RAFTARIUM_TIMES: '2' }, range(3, 25), 'abcdefgh', true],
  [{ RAFTARIUM_SEED: '500' }, range(502, 513), 'abcdefgh', false],
])('chooses the seeds and a sweep’s cases with the variables %j', (variables, seeds, sample, hasAllDefaultSeeds) =>
  expect(casesWith(variables)).toEqual({ seeds, sample, hasAllDefaultSeeds }),
);
