import { expect, test } from 'vitest';
import { type LogTableOptions, parseLogTable } from './table.ts';
import { parseLogs } from './logs.ts';

/** Parses a table, and returns each log as its terms from the first index on, or as its error message. */
function parseTable(text: string, options?: LogTableOptions) {
  const parsed = parseLogTable(text, options);
  if (!parsed.ok) return { problem: parsed.problem };
  const logs = parseLogs(parsed.table.rows, { maxEntries: 12, firstIndex: 1 });
  return { ...parsed.table, logs: logs.map(({ log, problem }) => problem || log.join(' ')) };
}

const LOGS = ['1 1 2', '1 1', '1'];

test.each([
  ...['1 1 2, 1 1, 1', '1,1,2; 1,1; 1', '1, 1, 2; 1, 1; 1', '1 1 2 / 1 1 / 1', '1 1 2 | 1 1 | 1', '1 1 2; 1 1, 1'],
  ...['1,1,2|1,1|1', '[1,1,2], [1,1], [1]', '[1 1 2] [1 1] [1]', '[[1,1,2],[1,1],[1]]', '["1 1 2", "1 1", "1"]'],
  ...['S1: 1 1 2, S2: 1 1, S3: 1', 'S1=1,1,2; S2=1,1; S3=1', '{"S1": [1,1,2], "S2": [1,1], "S3": [1]}'],
  ...['1 1 2\n1 1\n1\n', '\n\n1 1 2\r\n1 1\r\n1\r\n\r\n', '1 1 2\r1 1\r1', '1,1,2\n1,1\n1', '1 1 2,\n1 1,\n1'],
  ...['1\t1\t2\n1\t1\t\n1\t\t\n', '\t1\t1\t2\n\t1\t1\n\t1', '1,1,2\n1,1,\n1,,', '1;1;2\n1;1;\n1;;', '112\n11\n1'],
  '\ufeff1\u00a01\u202f2\n1\u20031\n1',
  '[\n  [1, 1, 2],\n  [1, 1],\n  [1]\n]',
  '```\n1 1 2\n1 1\n1\n```',
  '```text\n1 1 2\n1 1\n1\n```',
  'S1: 1 1 2\nS2: 1 1\nS3: 1',
  'S1: 1 1 2\n\nS2: 1 1\n\nS3: 1',
  'S3: 1\nS1: 1 1 2\nS2: 1 1',
  'Server 1 1 1 2\nServer 2 1 1\nServer 3 1',
  'node1: 1, 1, 2\nnode2: 1, 1\nnode3: 1',
  '1. 1 1 2\n2. 1 1\n3. 1',
  '1: 1 1 2\n2: 1 1\n3: 1',
  '- S1: 1 1 2\n- S2: 1 1\n- S3: 1',
  'S1: [1][1][2]\nS2: [1][1]\nS3: [1]',
  '"S1","1","1","2"\n"S2","1","1",""\n"S3","1","",""',
  '| 1 | 1 | 2 |\n|---|---|---|\n| 1 | 1 |   |\n| 1 | - | - |',
])('%j is three logs', (text) => {
  expect(parseTable(text)).toMatchObject({ logs: LOGS, firstServer: 1, firstIndex: null, notes: [], ambiguity: null });
});

test.each([
  'index: 7 8 9\n1 1 2\n1 1\n1',
  'log index 7 8 9\nS1 1 1 2\nS2 1 1\nS3 1',
  '    7 8 9\nS1: 1 1 2\nS2: 1 1\nS3: 1',
  '\t7\t8\t9\r\nS1\t1\t1\t2\r\nS2\t1\t1\t\r\nS3\t1\t\t\r\n',
  ',7,8,9\nS1,1,1,2\nS2,1,1,\nS3,1,,',
  'Server;Entry 7;Entry 8;Entry 9\nS1;1;1;2\nS2;1;1;\nS3;1;;',
  'Server 7 8 9\nS1 1 1 2\nS2 1 1\nS3 1',
  '| Server | 7 | 8 | 9 |\n| :-- | :-: | :-: | :-: |\n| **S1** | 1 | 1 | 2 |\n| **S2** | 1 | 1 | |\n| **S3** | 1 | | |',
  '| | 7 | 8 | 9 |\n| - | - | - | - |\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | 1 | | |',
  '┌────┬───┬───┬───┐\n│    │ 7 │ 8 │ 9 │\n├────┼───┼───┼───┤\n│ S1 │ 1 │ 1 │ 2 │\n│ S2 │ 1 │ 1 │   │\n│ S3 │ 1 │   │   │',
])('%j is three logs below an index row', (text) => {
  expect(parseTable(text)).toMatchObject({
    logs: LOGS,
    firstIndex: 7,
    notes: [expect.stringContaining('is read as the index row')],
    ambiguity: null,
  });
});

test.each([
  ['leader for term 8  1 1 2\n(a) 1 1\n(b) 1', '“leader for term 8” is S1, “(a)” is S2, “(b)” is S3.'],
  ['Leader: 1 1 2\nFollower: 1 1\nFollower: 1', '“Leader” is S1, “Follower” is S2, “Follower” is S3.'],
  ['Leader 1 1 2\nFollower 1: 1 1\nFollower 2: 1', '“Follower 1” is S2'],
  ['S0: 1 1 2\nS1: 1 1\nS2: 1', '“S0” is S1, “S1” is S2, “S2” is S3.'],
  ['A\t1\t1\t2\nB\t1\t1\nC\t1', '“A” is S1'],
  ['alice: 1 1 2\nbob: 1 1\ncarol: 1', '“carol” is S3'],
  [
    '| Server | Log |\n|---|---|\n| S1 | 1 1 2 |\n| S2 | 1 1 |\n| S3 | 1 |',
    'Line 1, “| Server | Log |”, is read as a heading.',
  ],
  ['Logs:\n\n1 1 2\n1 1\n1', 'Line 1, “Logs:”, is read as a heading.'],
  ['## Figure 7\n,,\nS1,1,1,2\n,,,\nS2,1,1\nS3,1', 'Line 1, “## Figure 7”, is read as a heading.'],
  ['A cluster after a crash\n1 1 2\n1 1\n1', 'is read as a heading.'],
  ['S1: 1 1 2\nS2: 1 1\nS3 (down): 1', '“S3 (down)” is treated as a label'],
  ['1 1 2, 1 1\n1', 'Line 1 is read as 2 logs.'],
])('%j is three logs, with a note on how it was read', (text, note) => {
  expect(parseTable(text)).toMatchObject({ logs: LOGS, notes: [expect.stringContaining(note)] });
});

test.each(['1 1, 1,', '1 1; 1; -', '1 1\n1\n-', 'S1: 1 1\nS2: 1\nS3:', '1,1\n1,\n,'])(
  '%j ends in an empty log',
  (text) => {
    expect(parseTable(text)).toMatchObject({ logs: ['1 1', '1', ''] });
  },
);

test.each(['Server 1 1 2 3\nServer 2 1 2', 'Server A: 1 2 3\nServer B: 1 2', 'Node 1: 1 2 3\nNode 2: 1 2'])(
  '%j has no index row',
  (text) => expect(parseTable(text)).toMatchObject({ logs: ['1 2 3', '1 2'], firstIndex: null, ambiguity: null }),
);

test('a blank line between unlabeled rows is an empty log', () => {
  expect(parseTable('1\n\n1')).toMatchObject({
    logs: ['1', '', '1'],
    notes: ['Line 2 is blank and is read as an empty log.'],
  });
});

test('an unlabeled row of consecutive numbers is a log until the caller says that it is the index row', () => {
  const text = '  7 8 9\n  2\n  2 2 3\n  2 2 4\n';
  expect(parseTable(text)).toMatchObject({
    logs: ['7 8 9', '2', '2 2 3', '2 2 4'],
    firstIndex: null,
    ambiguity: 'indexRow',
  });
  expect(parseTable(text, { hasIndexRow: true })).toMatchObject({ logs: ['2', '2 2 3', '2 2 4'], firstIndex: 7 });
  expect(parseTable('1,2\n,')).toMatchObject({ logs: ['1 2', ''], ambiguity: 'indexRow' });
  expect(parseTable('1 2\n1 2 2')).toMatchObject({ ambiguity: null });
});

test.each([
  ['12, 12, 13', ['1 2', '1 2', '1 3']],
  ['1,1,2', ['1', '1', '2']],
  ['[12], [12], [13]', ['12', '12', '13']],
])('%j is several logs, but is reported as possibly one', (text, logs) => {
  expect(parseTable(text)).toMatchObject({ logs, ambiguity: 'singleLog' });
});

test('numbered labels choose the servers; other rows start at the given server', () => {
  expect(parseTable('S4: 1\nS3: 2', { firstServer: 2 })).toMatchObject({ logs: ['2', '1'], firstServer: 3 });
  expect(parseTable('1\n2', { firstServer: 2 })).toMatchObject({ logs: ['1', '2'], firstServer: 2 });
});

test.each([
  ['S1: 1\nS3: 1', 'no row for S2'],
  ['S1: 1\nServer 1: 2', 'Two rows have the label “Server 1”'],
  ['follower 1 1 2\nfollower 1 1', 'Two rows have the label “follower 1”'],
  ['index 1 2 4\n1 1 1', 'Line 1 lists log indexes, so its numbers must be consecutive'],
  ['  0 1 2\nS1 1 1 1', 'The index row starts at 0'],
  ['index 201 202\n1 1', 'must be from 1 to 200'],
  ['Server,Term,Log\nS1,3,1', 'Line 1 has more than two column headings'],
  ['Server,1,2,3\n1,1,1\n2,1,1', 'line 2 must start with a label'],
  ['Server,,2,3\nS1,1,1,2', 'Line 2 has more entries than the index row'],
  ['1 '.repeat(5001), 'the limit is 10000'],
])('table %# is rejected with the cause', (text, problem) => expect(parseTable(text).problem).toContain(problem));

test.each([
  ['S1 | 3 | 1 1 2', 'looks like several logs or columns'],
  ['S1: 3, 1 1 2 x', 'is not a valid term'],
  ['S1\t1\t\t2', 'S1’s entry 2 is missing'],
  ['S1\t\t1\t2', 'S1’s entry 1 is missing'],
  ['| S1 | | 1 | 2 |', 'S1’s entry 1 is missing'],
])('the row %j is not read as a log', (text, problem) => {
  expect(parseTable(text)).toMatchObject({ logs: [expect.stringContaining(problem)] });
});

test('a row for S52 is rejected with the limit', () => {
  expect(parseLogTable('S1: 1\nS52: 1 2')).toEqual({
    ok: false,
    problem: 'The table has a row for S52. A cluster has at most 51 servers, S1 to S51.',
  });
});
