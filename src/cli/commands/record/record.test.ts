/** @module-tag slow */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { requireToolchain } from '../../../dev/testing/toolchains.ts';
import { runCli } from '../../cli.ts';
import { startFakeThread } from '../../testing/fake-thread.ts';
import { callCli, createTempFolder, type TempFolder } from '../../testing/session.ts';

const INSTALL_TIMEOUT_MS = 600_000;
const STAND_IN = new URL('testing/lab', import.meta.url);
const STATE_FILE = 'lab/raft/_raftarium/state.go';

// Go caches what it has compiled by folder, so all tests use the same one.
let folder: TempFolder;
let go: string;
beforeAll(() => void (folder = createTempFolder()));
afterAll(() => folder.remove());
beforeEach((context) => {
  go = requireToolchain('go', context);
  rmSync(folder.path('lab'), { recursive: true, force: true });
  cpSync(STAND_IN, folder.path('lab'), { recursive: true });
  vi.stubEnv('INIT_CWD', folder.path('lab/raft'));
  return () => vi.unstubAllEnvs();
}, INSTALL_TIMEOUT_MS);

const read = (name: string) => readFileSync(folder.path(name), 'utf8');
const edit = (name: string, text: string, replacement: string) =>
  folder.writeFile(name, read(name).replace(text, replacement));
const record = (...options: readonly string[]) => callCli('record', ...options, '--', go, 'test', '-run', 'Faults');

test('records a correct lab completely, accuses it of nothing, and changes none of its files', async () => {
  const result = await record('--out', 'plain.log');
  expect(result).toMatchObject({ code: 0, err: expect.stringContaining('s.Term = int(rf.Durable.CurrentTerm)') });
  expect(result.out).toMatch(/--- PASS: TestFaults[^]*No violation found/);
  expect(result.out).not.toMatch(/"event"|Warning|Cannot be checked|state function/);
  const events = new Set(read('lab/raft/plain.log').match(/(?<="event":")\w+/g));
  expect(events).toEqual(
    new Set('cluster start network send receive reply return lost save apply crash end'.split(' ')),
  );
  expect(read('lab/raft/plain.log')).toMatch(/"nextIndex":\[\d+,\d+,\d+\],"matchIndex"/);
  expect(await callCli('log', 'plain.log')).toMatchObject({ code: 0, err: '' });
  for (const name of readdirSync(new URL('lab/raft', STAND_IN)))
    expect(read(`lab/raft/${name}`)).toBe(readFileSync(new URL(`lab/raft/${name}`, STAND_IN), 'utf8'));
});

test('finds a missing persist()', async () => {
  vi.stubEnv('BUG', 'unsavedEntries');
  expect(await callCli('record', '--', go, 'test', '-run', 'Agreement')).toMatchObject({
    code: 1,
    out: expect.stringMatching(/acknowledged entry \d+ without saving it/),
  });
});

test('accepts a lab that has no persistence yet, and keeps its recording if the next run matches no test', async () => {
  vi.stubEnv('BUG', 'noPersistence');
  const recordPlain = (pattern: string) => callCli('record', '--out', 'plain.log', '--', go, 'test', '-run', pattern);
  expect((await recordPlain('Agreement')).code).toBe(0);
  expect(await recordPlain('Typo')).toMatchObject({
    code: 2,
    err: expect.stringContaining('Check the pattern after -run'),
  });
  expect(read('lab/raft/plain.log')).toContain('--- PASS: TestAgreement');
  expect(read('lab/raft/plain.log')).not.toContain('"event":"save"');
});

test('says where a deadlocked server waits, and leaves no process behind after Ctrl+C', async () => {
  vi.stubEnv('BUG', 'deadlock');
  const out: string[] = [];
  const err = (line: string) => void (line.includes('press Ctrl+C') && process.listeners('SIGINT').at(-1)!('SIGINT'));
  const terminal = { out: (line: string) => out.push(line), err, progress: () => {} };
  expect(await runCli(['record', '--', go, 'test', '-run', 'Faults|Hanging'], terminal, startFakeThread)).toBe(130);
  const line =
    read('lab/raft/raft.go')
      .split('\n')
      .findIndex((text) => text.includes('<-make(chan bool)')) + 1;
  expect(out.join('\n')).toContain(`is blocked receiving from a channel at raft.go:${line}.`);
  await expect
    .poll(() => execFileSync('ps', ['-A', '-o', 'args'], { encoding: 'utf8' }))
    .not.toContain('Faults|Hanging');
});

test('--repeat keeps the first failure', async () => {
  const result = await callCli('record', '--repeat', '9', '--jobs', '1', '--', go, 'test', '-run', 'ThirdRun');
  expect(result).toMatchObject({
    code: 1,
    out: expect.stringMatching(/Run 3 of 9 failed, and 2 runs passed[^]*this is the third run/),
  });
});

test('keeps an edited state function, and says what is wrong with it', async () => {
  await callCli('record', '--', go, 'test', '-run', 'ThirdRun');
  edit(STATE_FILE, 's.MayHavePlaceholder = true', 's.AddEntry(7, "extra"); s.MayHavePlaceholder = false');
  expect(await record()).toMatchObject({
    code: 0,
    out: expect.stringContaining('The state function is probably wrong about the log'),
  });

  edit(STATE_FILE, 'rf.commitIndex', 'rf.commitIdx');
  const line =
    read(STATE_FILE)
      .split('\n')
      .findIndex((text) => text.includes('commitIdx')) + 1;
  expect(await record()).toMatchObject({
    code: 2,
    err: expect.stringMatching(`state.go:${line}:[^]*The state function doesn’t compile`),
  });
});

describe('explains why it cannot record', () => {
  test.each([
    [
      'lab/raft/raft.go',
      'rf.resetTimer()',
      'rf.resetTimers()',
      /raft\.go:\d+.*resetTimers[^]*even without the recorder/,
    ],
    [
      'lab/labrpc/labrpc.go',
      'Cleanup()',
      'Close()',
      /This edition of the lab cannot be recorded: Network.Cleanup was not found/,
    ],
    ['lab/raft/raft.go', 'type Raft struct', 'type Peer struct', /has no struct named Raft/],
  ])('if %s has no %s', async (name, text, replacement, message) => {
    edit(name, text, replacement);
    expect(await record()).toMatchObject({ code: 2, err: expect.stringMatching(message) });
  });

  test('without Go', async () => {
    expect(await callCli('record', '--', folder.path('go'), 'test')).toMatchObject({
      code: 2,
      err: expect.stringContaining('Install Go'),
    });
    expect(existsSync(folder.path(STATE_FILE))).toBe(false);
  });
});
