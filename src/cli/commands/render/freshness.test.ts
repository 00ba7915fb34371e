import { existsSync, readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { callCli, createTempFolder, type TempFolder } from '../../testing/session.ts';

const blockOf = (name: string): string => `~~~raft ${name}\nelect S1: Caption ${name}.\n~~~\n![](design-${name}.svg)\n`;
const DOCUMENT = blockOf('a') + blockOf('b');

let files: TempFolder;
const read = (name: string): string => readFileSync(files.path(name), 'utf8');
const check = (...args: readonly string[]) => callCli('render', 'design.md', '--check', ...args);

beforeEach(async () => {
  files = createTempFolder();
  vi.stubEnv('INIT_CWD', files.path(''));
  files.writeFile('design.md', DOCUMENT);
  await callCli('render', 'design.md');
});
afterEach(() => {
  vi.unstubAllEnvs();
  files.remove();
});

test('passes after the prose has changed, and in a checkout with CRLF', async () => {
  files.writeFile('design.md', `# Title\n\n${DOCUMENT}`.replaceAll('\n', '\r\n'));
  files.writeFile('design-a.svg', `\uFEFF${read('design-a.svg').trimEnd().replaceAll('\n', '\r\n')}`);
  expect(await check()).toEqual({ code: 0, out: 'design-a.svg is up to date.\ndesign-b.svg is up to date.', err: '' });
});

test('names the outdated and the missing figures, and writes nothing', async () => {
  const old = read('design-b.svg');
  files.writeFile('design.md', DOCUMENT.replace('Caption b', 'Another') + blockOf('c'));
  const { code, err } = await check();
  expect(code).toBe(1);
  expect(err.split('\n')).toEqual([
    'design-b.svg is outdated: its story has changed.',
    'design-c.svg is missing.',
    'To update the figures, run: raftarium render design.md',
  ]);
  expect(read('design-b.svg')).toBe(old);
  expect(existsSync(files.path('design-c.svg'))).toBe(false);
});

test('fails for another drawing of the same story, and for a foreign file', async () => {
  files.writeFile('design-b.svg', '<svg/>');
  const { code, err } = await check('--theme', 'dark');
  expect(code).toBe(1);
  expect(err).toMatch(/a\.svg is outdated: it has the same story.*\n.*b\.svg is not a figure.*\n.*md --theme dark$/);
});

test.skipIf(process.platform === 'win32').each([
  ['my images', '"my images"'],
  ["$it's", String.raw`'$it'\''s'`],
])('quotes the folder %s in its command, and doesn’t create it', async (folder, quoted) => {
  expect((await check('-o', folder)).err).toContain(`run: raftarium render design.md -o ${quoted}`);
  expect(existsSync(files.path(folder))).toBe(false);
});

test('notes the image of a renamed block, but not the files of others', async () => {
  files.writeFile('design.md', DOCUMENT.replace('raft b', 'raft c'));
  files.writeFile('design-logo.svg', '<svg/>');
  files.writeFile('design-notes.md', blockOf('a'));
  for (const name of ['design.md', 'design-notes.md']) await callCli('render', name);
  const { code, err } = await check();
  expect(code).toBe(0);
  expect(err.split('\n')).toEqual([
    'Note: design.md has no image that shows design-c.svg.',
    'Note: No block of design.md draws design-b.svg, but the document still shows it.',
  ]);
});

test.each([
  ['![](old-design-a.svg)', false],
  ['![](design-a.svg.png)', false],
  ['![](old-design-a.svg) ![](./design-a.svg?raw=1)', true],
  ['<img src="design-a.svg">', true],
  ['[figure]: design-a.svg', true],
])('whether %s shows design-a.svg is %s', async (image, isShown) => {
  files.writeFile('design.md', DOCUMENT.replace('![](design-a.svg)', image));
  expect((await check()).err).toBe(isShown ? '' : 'Note: design.md has no image that shows design-a.svg.');
});

test('fails if a story fails, and rejects standard output', async () => {
  files.writeFile('design.md', DOCUMENT.replace('elect', 'restart'));
  expect(await check()).toMatchObject({ code: 1, err: expect.stringContaining('No figure was compared.') });
  expect(await check('-o', '-')).toMatchObject({ code: 2, err: expect.stringContaining('--check compares files') });
});

test('checks the film of a single story', async () => {
  const args = ['render', files.writeFile('a.raft', 'figure: film\nelect S1'), '-o', 'a.svg'];
  expect(await callCli(...args, '--check')).toMatchObject({ code: 1 });
  await callCli(...args);
  expect(await callCli(...args, '--check')).toEqual({ code: 0, out: 'a.svg is up to date.', err: '' });
});
