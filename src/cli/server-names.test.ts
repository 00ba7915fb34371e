import { afterAll, expect, test } from 'vitest';
import { withServerIds } from './server-names.ts';
import { callCli, createTempFolder } from './testing/session.ts';

const folder = createTempFolder();
afterAll(() => folder.remove());
const story = folder.writeFile(
  'story.raft',
  'title: Amazon S3\nservers: node-0 node-1 node-2\nelect node-0\nwrite\ncheck node-1 is leader',
);

test.each(['run', 'check'])('%s prints the author’s names, and the title as typed', async (command) => {
  const { out, err } = await callCli(command, story);
  expect(err).toContain('node-1');
  expect(out.startsWith('Amazon S3')).toBe(command === 'run');
  expect(`${out} ${err}`.replace('Amazon S3', '').replaceAll(story, '')).not.toMatch(/\bS\d/);
});

test('search reads and prints the author’s names, and its link keeps them', async () => {
  const start = folder.writeFile('start.raft', 'servers: node-0 node-1 node-2\nelect node-0');
  const { out } = await callCli('search', start, '--can', 'Can node-1 win an election?');
  expect(out).toContain('so node-1 becomes the leader of term 2');
  expect((await callCli('run', /http\S+/.exec(out)![0])).out).toMatch(/Leaders: node-0 in term 1 .*node-1 in term 2/);
});

test.each([['run'], ['check'], ['search', '--can', 'Can n2 win an election?']])(
  '%s uses the author’s names in the warning about starting logs',
  async (command, ...options) => {
    const start = 'servers: n1 n2 n3\nstart n1 and n2 in term 2 with log 1\nstart n3 in term 2 with log 2\nelect n1';
    const { out } = await callCli(command, folder.writeFile('logs.raft', start), ...options);
    expect(out).toContain('n3’s entry 1 is from term 2');
  },
);

test('run prints keys and values as typed, even if they look like servers', async () => {
  const steps = ['write S3=S2', 'replicate', 'read S3', 'delete S3', 'replicate', 'read S3', 'increment S3'];
  const { out } = await callCli(
    'run',
    folder.writeFile('keys.raft', ['servers: A B C', 'elect A', ...steps].join('\n')),
  );
  for (const text of ['A appends S3=S2', 'Read S3', 'reads S3=S2 from A', 'A appends “del S3”', 'A appends S3+1'])
    expect(out).toContain(text);
  expect(out).toContain('C1 finds no value for “S3” at A');
});

test.each([
  [['A', 'B'], 'Can B lose a vote to server A?', 'Can S2 lose a vote to S1?'],
  [['0', '1', '2'], 'Can node 1 win without entry 2?', 'Can S2 win without entry 2?'],
  [['S0', 'S1'], 'Can S0 vote for S1?', 'Can S1 vote for S2?'],
  [['n1', 'n10'], 'Can n10 win?', 'Can S2 win?'],
])('with the names %j, “%s” means “%s”', (names, question, meaning) =>
  expect(withServerIds(question, names)).toBe(meaning),
);
