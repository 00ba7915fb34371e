/** @module-tag slow */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { requireProgram } from '#dev/testing/programs.ts';
import { runCli } from '#cli/cli.ts';
import { startFakeThread } from '#cli/testing/fake-thread.ts';
import { callCli, createTempFolder, type TempFolder } from '#cli/testing/session.ts';

const INSTALL_TIMEOUT_MS = 600_000;
const STAND_IN = new URL('testing/lab', import.meta.url);
const STATE_FILE = 'lab/raft/_raftarium/state.go';

// Go caches what it has compiled by folder, so all tests use the same one.
let folder: TempFolder;
let go: string;
beforeAll(() => void (folder = createTempFolder()));
afterAll(() => folder.remove());
beforeEach((context) => {
  go = requireProgram('go', context);
  rmSync(folder.path('lab'), { recursive: true, force: true });
  cpSync(STAND_IN, folder.path('lab'), { recursive: true });
  vi.stubEnv('INIT_CWD', folder.path('lab/raft'));
  return () => vi.unstubAllEnvs();
}, INSTALL_TIMEOUT_MS);

const read = (name: string) => readFileSync(folder.path(name), 'utf8');
const edit = (name: string, text: string | RegExp, replacement: string) =>
  folder.writeFile(name, read(name).replace(text, replacement));
const record = (...options: readonly string[]) => callCli('record', ...options, '--', go, 'test', '-run', 'Faults');
const lineOf = (name: string, text: string): number =>
  read(name)
    .split('\n')
    .findIndex((line) => line.includes(text)) + 1;
const listProcesses = (): string => execFileSync('ps', ['-A', '-o', 'args'], { encoding: 'utf8' });

/** Presses Ctrl+C as soon as the command has printed the text. Returns the standard output. */
async function recordUntil(text: string, args: readonly string[]): Promise<string> {
  const lines: string[] = [];
  const otherListeners = process.listenerCount('SIGINT');
  const err = (line: string) => void (line.includes(text) && process.listeners('SIGINT')[otherListeners]?.('SIGINT'));
  const out = (line: string): void => {
    lines.push(line);
    err(line);
  };
  expect(await runCli(['record', ...args], { out, err, progress: () => {} }, startFakeThread)).toBe(130);
  return lines.join('\n');
}

test('records a correct lab completely, accuses it of nothing, and changes none of its files', async () => {
  const result = await record('--out', 'plain.log');
  expect(result).toMatchObject({ code: 0, err: expect.stringContaining('s.Term = int(rf.Durable.CurrentTerm)') });
  expect(result.out).toMatch(/--- PASS: TestFaults[^]*No violation found/);
  expect(result.out).not.toMatch(/"event"|Warning|Cannot be checked(?!.*enough elections)|state function|--all/);
  const events = new Set(read('lab/raft/plain.log').match(/(?<="event":")\w+/g));
  expect(events).toEqual(
    new Set('cluster start network send receive reply return lost save submit apply crash end'.split(' ')),
  );
  expect(read('lab/raft/plain.log')).toMatch(/"nextIndex":\[\d+,\d+,\d+\],"matchIndex"/);
  const place = (name: string, offset: number): string =>
    `"at":"${name} raft.go:${lineOf('lab/raft/raft.go', `) ${name}(`) + offset}"`;
  for (const pattern of [
    `"role":"follower".*${place('RequestVote', 1)}`,
    `"event":"reply".*${place('RequestVote', 0)}`,
    `"event":"send".*${place('call', 3)}`,
    `"event":"save".*"snapshotBytes":0,${place('campaign', 2)}`,
    `"command":"first","index":1,"term":\\d+,"isLeader":true,${place('Start', 0)}`,
  ])
    expect(read('lab/raft/plain.log')).toMatch(new RegExp(pattern));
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

test.each(['deadlock', 'blockedHandler'])(
  'says where a server waits (%s), and leaves no process after Ctrl+C',
  async (bug) => {
    vi.stubEnv('BUG', bug);
    const out = await recordUntil('press Ctrl+C', ['--', go, 'test', '-run', 'Faults|Hanging']);
    expect(out).toContain(
      `is blocked receiving from a channel in AppendEntries (raft.go:${lineOf('lab/raft/raft.go', '<-make(chan bool)')}).`,
    );
    await expect.poll(listProcesses).not.toContain('Faults|Hanging');
  },
);

describe('with a process for each server', () => {
  beforeEach((context) => {
    requireProgram('make', context);
    cpSync(new URL('process-lab', STAND_IN), folder.path('lab'), { recursive: true });
    vi.stubEnv('INIT_CWD', folder.path('lab'));
  }, INSTALL_TIMEOUT_MS);
  const ARGS = ['--out', 'plain.log', '--', 'make', "RUN=-run 'Restart|Other'", 'raft'];

  test('records RPCs and restarts, recognizes the entry of a restored snapshot, and ends the servers', async () => {
    mkdirSync(folder.path('lab/raft/_raftarium'));
    folder.writeFile(
      STATE_FILE,
      `package raft
func (rf *Raft) raftariumState(s *raftariumState) {
  s.Term, s.IsLeader, s.IsCandidate = rf.CurrentTerm, rf.role == leader, rf.role == candidate
  s.SnapshotIndex, s.MayHavePlaceholder = rf.Covered, true
  for _, entry := range rf.Log[rf.Covered:] { s.AddEntry(entry.Term, entry.Command) }
}`,
    );
    const result = await callCli('record', ...ARGS);
    expect(result).toMatchObject({ code: 0, out: expect.stringMatching(/--- PASS: TestRestart[^]*No violation/) });
    expect(result.out).not.toContain('state function');
    const recording = read('lab/plain.log');
    expect(recording).toMatch(
      /"event":"snapshot","index":1,"snapshotBytes"[^]*"crash"[^]*"start"[^]*"reply"[^]*"return"[^]*"end"/,
    );
    expect(recording).not.toMatch(/"exit"|"snapshotIndex":1,"snapshotTerm":0/);
    await expect.poll(listProcesses).not.toContain('standin-server');
  });

  test('keeps the panic of a server in one piece, records its exit, and ends the others after Ctrl+C', async () => {
    vi.stubEnv('BUG', 'panic');
    await recordUntil('panic: planted', ARGS);
    expect(read('lab/plain.log')).toMatch(/^panic: planted\n(?:(?!RAFT).*\n)+\t.*raft\.go:\d+[^]*"event":"exit"/m);
    await expect.poll(listProcesses).not.toContain('standin-server');
  });

  test('says how to run make if the target is unknown', async () =>
    expect(await callCli('record', 'make', 'typo')).toMatchObject({
      code: 2,
      err: expect.stringMatching(/typo[^]*In the folder src/),
    }));
});

test.each<{ name: string; usesModules: string; edits: [RegExp, string][] }>([
  {
    name: 'an embedded RWMutex, relative imports and no Cleanup',
    usesModules: 'off',
    edits: [
      [/mu sync.Mutex/, 'sync.RWMutex'],
      [/mu: sync.Mutex/, 'RWMutex: sync.RWMutex'],
      [/&?rf\.mu/g, 'rf'],
      [/standin\//, '../'],
      [/Cleanup\(\)/, 'Close()'],
    ],
  },
  {
    name: 'a pointer to a mutex, and the names of another course',
    usesModules: 'on',
    edits: [
      [/mu sync/, 'mu *sync'],
      [/mu: sync/, 'mu: &sync'],
      [/&rf\.mu/, 'rf.mu'],
      [/Make\(/, 'NewPeer('],
      [/disk \*Persister, |, disk: disk|(?<=id, )c.disks\[id\], /g, ''],
      [/json.Unmarshal\(disk.*/, 'rf.disk = &Persister{}'],
      [/Kill\(/g, 'Stop('],
      [/Command(?=Valid|Index)/g, ''],
    ],
  },
  {
    name: 'a placeholder that is overwritten',
    usesModules: 'on',
    edits: [
      [/rf.role = follower/, '$&; rf.Log[0] = Entry{1, "overwritten"}'],
      [/rf.Log\S+ == args.PrevLogTerm/, '(args.PrevLogIndex == 0 || $&)'],
    ],
  },
])('records a lab with $name', async ({ usesModules, edits }) => {
  vi.stubEnv('GO111MODULE', usesModules);
  for (const name of ['labrpc/labrpc', 'raft/raft', 'raft/config', 'raft/raft_test'])
    for (const change of edits) edit(`lab/${name}.go`, ...change);
  expect(await callCli('record', '--out', 'plain.log', '--', go, 'test', '-run', 'Agreement')).toMatchObject({
    code: 0,
  });
  expect(read('lab/raft/plain.log')).toMatch(/"role":"leader"[^]*"apply","index":1,[^]*"end"/);
  expect(read('lab/raft/plain.log')).not.toContain('overwritten');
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
    out: expect.stringContaining('The recorded state and the RPCs disagree about the log'),
  });

  edit(STATE_FILE, 'rf.commitIndex', 'rf.commitIdx');
  const line = lineOf(STATE_FILE, 'commitIdx');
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
      'DeleteServer(',
      'Remove(',
      /This edition of the lab cannot be recorded: Network.DeleteServer was not found/,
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
