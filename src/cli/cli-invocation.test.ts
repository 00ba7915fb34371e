import { mkdirSync, readFileSync } from 'node:fs';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { shellCommandToRunPackage } from './cli-invocation.ts';
import { callCli, createTempFolder } from './testing/session.ts';

const files = createTempFolder();
afterEach(() => void vi.unstubAllEnvs());
afterAll(() => files.remove());

const PACKAGE_URL = 'https://example.org/raft/raftarium-1.tgz';

/** Returns the path of the program in a project that depends on the package. */
function install(project: string, dependency: string): string {
  mkdirSync(files.path(project), { recursive: true });
  files.writeFile(`${project}/package.json`, JSON.stringify({ dependencies: { raftarium: dependency } }));
  return files.path(`${project}/node_modules/raftarium/package/dist/raftarium.js`);
}

test('repeats the URL that npx was given', () =>
  expect(shellCommandToRunPackage(install('_npx/1', PACKAGE_URL), true)).toBe(
    `npx --allow-remote=root ${PACKAGE_URL}`,
  ));

test('names the program’s file if npm started it in any other way', () => {
  expect(shellCommandToRunPackage(install('my project', PACKAGE_URL), true)).toMatch(
    /^node ".*my project.*raftarium\.js"$/,
  );
  expect(shellCommandToRunPackage(install('_npx/2', 'file:../a.tgz'), true)).toMatch(/^node .*raftarium\.js"?$/);
});

test('uses the installed command if the shell started it', () =>
  expect(shellCommandToRunPackage(install('lib', PACKAGE_URL), false)).toBe('raftarium'));

test.each([['--help'], ['test --help'], ['unknown'], ['test']])(
  'the commands that “%s” suggests come with a note, unless the command is installed',
  async (line) => {
    const output = () => callCli(...line.split(' ')).then(({ out, err }) => out + err);
    expect(await output()).not.toContain('In place of');
    vi.stubEnv('RAFTARIUM_COMMAND', 'npm run raftarium --');
    expect(await output()).toMatch(/\nIn place of “raftarium”, type: npm run raftarium --$/);
  },
);

test.each(['python', 'go', 'typescript'])('the %s starter file has the command that tests it', async (language) => {
  vi.stubEnv('RAFTARIUM_COMMAND', 'npm run raftarium --').stubEnv('INIT_CWD', files.path(''));
  const { err } = await callCli('test', '--starter', language, '--out', `mine.${language}`);
  const [command] = /npm run raftarium -- test -- .* mine\.\w+$/.exec(err)!;
  expect(readFileSync(files.path(`mine.${language}`), 'utf8')).toContain(`Run the tests with:  ${command}\n`);
});
