/** Tests how `run` and `check` report on client histories. */
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { callCli, createTempFolder, scenarioText } from './testing/session.ts';

const files = createTempFolder();
afterAll(() => {
  files.remove();
});

const STALE_READ_STEPS = [
  { do: 'client', key: 'x', value: '1' },
  { do: 'deliverAll' },
  // `way` is the read mode. With `any`, the server responds from its local state.
  { do: 'clientRead', client: 'C2', target: 'S3', mode: 'any' },
  { do: 'deliverAll' },
];

test('run lists the operations that are not linearizable', async () => {
  const { code, out } = await callCli('run', 'stale-read');
  expect(code).toBe(0);
  expect(out).toContain('Violations: none');
  expect(out).toContain('Clients: not linearizable (3 writes, 3 reads, 1 without a result)');
  expect(out).toContain('0.544 s to 0.579 s: C2 sends x=2; S3 confirms the write');
  expect(out).toContain('0.609 s to 0.623 s: C1 reads x from a leader’s local state; S1 returns “1”');
});

test('run reports on linearizability if clients retry, but not if they only write', async () => {
  expect((await callCli('run', 'retry-twice')).out).toContain('C1 sends x+1 and retries once; S2 returns “2”');
  expect((await callCli('run', 'retry-with-session')).out).toMatch(
    /at the start: Client sessions\n.*Clients: linearizable/s,
  );
  expect((await callCli('run', 'log-replication')).out).not.toMatch(/clients/i);
});

test('check reports a stale read, but fails only if the scenario expects linearizability', async () => {
  const lenientFile = files.writeFile('silent.json', scenarioText({ leader: 'S1' }, STALE_READ_STEPS));
  expect(await callCli('check', lenientFile)).toMatchObject({
    code: 0,
    out: expect.stringContaining(', not linearizable)'),
  });
  expect((await callCli('run', lenientFile)).code).toBe(0);
  const strictFile = files.writeFile('strict.json', scenarioText({ linearizable: true }, STALE_READ_STEPS));
  expect(await callCli('check', strictFile)).toMatchObject({
    code: 1,
    err: expect.stringContaining('expect.linearizable'),
  });
  expect((await callCli('check', lenientFile, '--expect', strictFile)).code).toBe(1);
});

test.each([
  ['stale-read', 6, 1],
  ['read-index', 4, 0],
])(
  '--history exports the client history of %s in a format that the history command reads',
  async (name, lineCount, code) => {
    const path = files.path(`${name}.jsonl`);
    expect((await callCli('run', name, '--history', path)).out).toContain(`History: ${path}, ${lineCount} operations`);
    expect(readFileSync(path, 'utf8').trim().split('\n')).toHaveLength(lineCount);
    expect((await callCli('history', path)).code).toBe(code);
  },
);

test('exits with code 2 if the history file cannot be written', async () => {
  const result = await callCli('run', 'stale-read', '--history', files.path('nowhere/out.jsonl'));
  expect(result).toMatchObject({
    code: 2,
    err: expect.stringContaining(`Cannot write ${files.path('nowhere/out.jsonl')}`),
  });
});
