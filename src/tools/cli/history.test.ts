import { Readable } from 'node:stream';
import { afterAll, expect, test, vi } from 'vitest';
import { writeHistory } from '../../linearizability/index.ts';
import { MIXES, record, seededDie } from '../../linearizability/workloads.ts';
import { historyHelp } from './history.ts';
import { call, folder } from './testing/session.ts';

const files = folder();
afterAll(() => files.remove());

const EXAMPLE = historyHelp.match(/\{.*\}/g)!;

test.each([
  ['as it stands', EXAMPLE.join('\n')],
  ['backwards, in UTF-16, with empty lines', Buffer.from(`\uFEFF${EXAMPLE.toReversed().join('\r\n\r\n')}`, 'utf16le')],
])('the example of the help is linearizable %s', async (_, content) =>
  expect(await call('history', files.file('good', content))).toEqual({
    code: 0,
    out: 'Linearizable: 4 operations on 1 key.',
    err: '',
  }),
);

test('an empty history is linearizable, and is said to be empty', async () =>
  expect(await call('history', files.file('empty', ''))).toMatchObject({
    code: 0,
    out: 'Linearizable: 0 operations on 0 keys.',
  }));

test('a stale read on standard input is told with its lines', async () => {
  const stale = '{"client":2,"op":"get","key":"x","result":"12","call":23,"return":24}';
  const input = Readable.from([[...EXAMPLE, '', stale].join('\n')]);
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(input as typeof process.stdin);
  const { code, out } = await call('history', '-');
  expect(code).toBe(1);
  expect(out).toContain(`No order explains these 2 operations:\n  -:4: ${EXAMPLE[3]}\n  -:6: ${stale}\n`);
  expect(out).toContain('A stale read: the write of line 4 was done before line 6 was called');
});

test('--initial may be empty, and is suggested where it is missing', async () => {
  const file = files.file('initial', '{"client":0,"op":"get","key":"x","result":"","call":1,"return":2}');
  expect(await call('history', file)).toMatchObject({ code: 1, out: expect.stringContaining('--initial ""') });
  expect(await call('history', file, '--initial', '')).toMatchObject({ code: 0 });
});

test('a history beyond the budget is undecided', async () => {
  const hard = record({ mix: MIXES.store, operations: 2000, clients: 500, keys: 1, lost: 5 }, seededDie(1));
  const answer = await call('history', files.file('hard', writeHistory(hard)), '--budget', '1');
  expect(answer).toMatchObject({ code: 3, out: expect.stringContaining('The budget ended on key "k0"') });
});

test.each([
  ['wants one file', []],
  ['There is no file', [files.path('missing')]],
  ['is a folder', [files.path('')]],
  ['bad:2: “op” is missing', [files.file('bad', '\n{}')]],
  ['more than 500000 lines', [files.file('long', '{}\n'.repeat(500_001))]],
])('bad input: %s', async (message, args) =>
  expect(await call('history', ...args)).toEqual({ code: 2, out: '', err: expect.stringContaining(message) }),
);
