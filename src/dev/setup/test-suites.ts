/** The commands that make up `npm test` and the extended tests. */
import { randomInt } from 'node:crypto';

export interface TestCommand {
  readonly line: string;
  readonly variables?: Readonly<Record<string, string>>;
}

const FAST_SUITE = ['format:check', 'lint', 'types', 'test:unit', 'test:e2e'].map((name) => ({
  line: `npm run ${name}`,
}));

const EXTENDED_PARTS: Readonly<Record<string, readonly string[]>> = {
  slow: ['vitest run --mode=slow --tagsFilter=slow'],
  browser: ['playwright test -c e2e --project=extended --project=cross-browser'],
};
const FULL_PARTS: typeof EXTENDED_PARTS = {
  ...EXTENDED_PARTS,
  fresh: ['vitest run --mode=seeded', 'playwright test -c e2e random-walk.spec'],
};
const PART_OPTION = /^--part[ =](?=.)(?:(?<name>[a-z]+)(?::(?=.)|$))?(?:(?<shard>[1-9]\d*)\/(?<shardCount>\d+))?$/;

/** Far above the fixed ranges, and small enough for tests that multiply a seed by 1,000. */
const drawFreshSeed = (): number => randomInt(100_000, 2_000_000);

/** Throws if the arguments select no tests. */
export function commandsFor([suite, ...options]: readonly string[]): readonly TestCommand[] {
  if (suite === undefined) return FAST_SUITE;
  if (suite !== '--extended')
    throw new Error(
      'This script runs all tests. To select some, use `npx vitest run` or `npx playwright test -c e2e`.',
    );
  const isFull = options.includes('--full');
  const partOption = options.filter((option) => option !== '--full').join(' ');
  const selection = PART_OPTION.exec(partOption)?.groups;
  const { name, shard, shardCount } = selection ?? {};
  const parts = Object.entries(isFull ? FULL_PARTS : EXTENDED_PARTS).filter(([part]) => part === (name ?? part));
  if ((partOption && !selection) || parts.length === 0 || Number(shard) > Number(shardCount))
    throw new Error(
      `“${options.join(' ')}” selects no tests. Use --part with slow, browser, a shard such as 2/3, or both, as in --part browser:2/3. With --full, there is also the part fresh.`,
    );

  const freshSeed = String(drawFreshSeed());
  return parts.flatMap(([part, lines]) =>
    lines.map((line) => ({
      line: shard ? `${line} --shard=${shard}/${shardCount}` : line,
      ...(isFull && { variables: part === 'fresh' ? { RAFTARIUM_SEED: freshSeed } : { RAFTARIUM_FULL: '1' } }),
    })),
  );
}

/** The command as one would type it to repeat it. */
export const describeCommand = ({ line, variables = {} }: TestCommand): string =>
  [
    ...Object.entries(variables).map(([name, value]) => `${name}=${value}`),
    line.startsWith('npm ') ? line : `npx ${line}`,
  ].join(' ');
