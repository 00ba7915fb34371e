/** @module-tag slow */
import { spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createTempFolder, scenario } from '../../cli/testing/session.ts';
import { root } from '../setup/install.mjs';
import { buildPackageCode } from './build.mjs';

// The package as npm lays it into a folder that uses it, with a page that is quickly built.

const user = createTempFolder();
const installed = user.path('node_modules/raftarium');
const { bin, dependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  bin: { raftarium: string };
  dependencies?: object;
};
const program = join(installed, bin.raftarium);

beforeAll(async () => {
  await buildPackageCode(join(installed, 'package/dist'));
  cpSync(join(root, 'package.json'), join(installed, 'package.json'));
  mkdirSync(join(installed, 'package/dist/page'));
  writeFileSync(join(installed, 'package/dist/page/index.html'), '<title>Raftarium</title>');
});
afterAll(() => {
  user.remove();
});

/** As a script of the user's package that was called from somewhere else. */
const node = (...args: readonly string[]) =>
  spawnSync(process.execPath, args, { cwd: user.path(''), encoding: 'utf8', env: { ...process.env, INIT_CWD: root } });

test('holds what is built, no source, and brings no other package', () => {
  mkdirSync(join(installed, 'src'));
  writeFileSync(join(installed, 'src/a.test.ts'), '');
  const packed = spawnSync('npm pack --dry-run --json --ignore-scripts', { cwd: installed, shell: true });
  const paths = [...packed.stdout.toString().matchAll(/"path": "(.*)"/g)].map(([, path = '']) => path);
  expect(paths).toContain('package/dist/page/index.html');
  expect(paths.filter((path) => !/^package(\.json$|\/dist\/)/.test(path) || path.includes('.test.'))).toEqual([]);
  expect(dependencies).toBeUndefined();
});

test('is the command line', () => {
  user.file('own.json', scenario({ leader: 'S1' }));
  expect(node(program, 'check', 'own.json')).toMatchObject({ status: 0, stderr: '' });
  expect(node(program, 'check', 'figure-9').status).toBe(2);
  expect(node(program, '--help').stdout).toContain('npx raftarium');
});

test('exits with 2 for a bad port and escapes it', () => {
  const result = node(program, '--port', 'abc\u001b');
  expect(result).toMatchObject({ status: 2, stderr: expect.stringContaining('not “abc\\u001b”') });
});

test('is the core with its types', () => {
  const use = `
    import { bootServer, defaultOptions, step } from 'raftarium';
    const { server } = step(bootServer(3), { type: 'start' }, defaultOptions(5));
    console.log(server.id, server.persistent.currentTerm);
    // @ts-expect-error: it is a number.
    server.id.length;`;
  expect(node(user.file('use.mjs', use))).toMatchObject({ stderr: '', stdout: '3 0\n' });
  const compiler = join(root, 'node_modules/typescript-native/bin/tsc');
  const checked = node(compiler, '--noEmit', '--strict', '--module', 'nodenext', user.file('use.mts', use));
  expect(checked.stdout).toBe('');
});

test('serves the page and prints its address', async () => {
  const server = spawn(process.execPath, [program, '--port', '4870']);
  try {
    const said = await new Promise<string>((done) => {
      server.stdout.once('data', (data) => done(String(data)));
    });
    const [address = ''] = /^http:\/\/localhost:\d+\/$/m.exec(said) ?? [];
    expect(await (await fetch(address)).text()).toContain('<title>Raftarium</title>');
  } finally {
    server.kill();
  }
});
