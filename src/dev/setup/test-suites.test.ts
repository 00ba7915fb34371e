import { expect, test } from 'vitest';
import { commandsFor, describeCommand } from './test-suites.ts';

const commandsWith = (options: string) => commandsFor(`--extended ${options}`.trim().split(' '));
const extended = (options: string) => commandsWith(options).map(({ line }) => line.replace(/ .*?(?= --shard|$)/, ''));

test.each([
  ['', ['vitest', 'playwright']],
  ['--part slow', ['vitest']],
  ['--part=browser', ['playwright']],
  ['--part browser:3/3', ['playwright --shard=3/3']],
  ['--part 2/10', ['vitest --shard=2/10', 'playwright --shard=2/10']],
  ['--full --part slow', ['vitest']],
  ['--part browser:1/2 --full', ['playwright --shard=1/2']],
  ['--full --part fresh', ['vitest', 'playwright']],
])('the extended tests with “%s” run %j', (options, commands) => expect(extended(options)).toEqual(commands));

test.each([
  'slow',
  '--part',
  '--part=',
  '--part fast',
  '--part fresh',
  '--part slow:',
  '--part 0/3',
  '--part 4/3',
  '--part slow browser',
  '--ful',
  '--full slow',
])('rejects “%s” and names the parts', (options) =>
  expect(() => extended(options)).toThrow('Use --part with slow, browser'),
);

test('npm test takes no part', () => expect(() => commandsFor(['--part', 'slow'])).toThrow('runs all tests'));

test('without --full, no command has a variable, so every run tries the same cases', () =>
  expect(commandsWith('').filter(({ variables }) => variables)).toEqual([]));

test('--full runs all cases of the same commands, and then shows one fresh seed for the randomized tests', () => {
  const lines = commandsWith('--full').map(describeCommand);
  const seed = Number(/^RAFTARIUM_SEED=(\d+) /.exec(lines[2]!)![1]);
  expect(lines).toEqual([
    ...commandsWith('').map((command) => `RAFTARIUM_FULL=1 ${describeCommand(command)}`),
    `RAFTARIUM_SEED=${seed} npx vitest run --mode=seeded`,
    `RAFTARIUM_SEED=${seed} npx playwright test -c e2e random-walk.spec`,
  ]);
  expect(seed).toBeGreaterThanOrEqual(100_000);
});

test('full runs differ in their fresh seeds', () => {
  const seeds = Array.from({ length: 5 }, () => commandsWith('--full').at(-1)!.variables!['RAFTARIUM_SEED']);
  expect(new Set(seeds).size).toBeGreaterThan(1);
});
