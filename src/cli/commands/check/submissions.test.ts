import { mkdirSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { writeRunLink } from '../../../formats/link/index.ts';
import { advance, createHistory, endMoment, issueCommand, currentMoment } from '../../../history/index.ts';
import { defaultRun } from '../../../sim/index.ts';
import { traceLines } from '../../../formats/trace/index.ts';
import { callCli, createTempFolder, scenarioText } from '../../testing/session.ts';

const files = createTempFolder();
afterAll(() => {
  files.remove();
});

/** Creates a run in which the first leader crashes. `link` opens after the crash. */
async function createSubmission(seed: number) {
  const history = createHistory(defaultRun(seed));
  advance(history, 1_000_000);
  const momentBeforeCrash = currentMoment(history);
  const leader = history.world.nodes.find(({ server }) => server.volatile.role.name === 'leader')!.id;
  issueCommand(history, 'crash', { server: leader });
  const sharedRun = { run: history.end.run, branches: null, end: endMoment(history), viewState: {}, title: '' };
  return {
    history,
    leader,
    link: `https://example.org/raft/${await writeRunLink({ ...sharedRun, moment: endMoment(history) })}`,
    linkBeforeCrash: await writeRunLink({ ...sharedRun, moment: momentBeforeCrash }),
  };
}

/** A task that accepts any cluster. */
const anyClusterTask = (expect: object): string => JSON.stringify({ raftarium: 1, title: 'A task', steps: [], expect });

let submission: Awaited<ReturnType<typeof createSubmission>>;
let task = '';
beforeAll(async () => {
  submission = await createSubmission(7);
  task = files.writeFile('task.json', anyClusterTask({ role: { [`S${submission.leader}`]: 'down' } }));
});

describe('--expect', () => {
  test('grades a link at the point in the run where it opens', async () => {
    expect(await callCli('check', submission.link, '--expect', task)).toMatchObject({ code: 0, err: '' });
    const { code, out, err } = await callCli('check', submission.linkBeforeCrash, '--expect', task);
    expect([code, out]).toEqual([1, '']);
    expect(err).toMatch(/^FAILED #1/);
    expect(err).toMatch(/task\.json:\d+:\d+: expect\.role: At 0\.9\d+ s: S\d’s role: expected down, got leader\./);
  });

  test('grades a directory of HTML pages, CSV files, UTF-16 text files and traces, and skips hidden files', async () => {
    const { link, linkBeforeCrash, history } = submission;
    mkdirSync(files.path('in/anna'), { recursive: true });
    files.writeFile('in/anna/page.html', `<p>\n<a href="${link}">${link}</a></p>`);
    files.writeFile('in/list.csv', `name;link\r\nBen;${link}\r\nCleo;"${linkBeforeCrash}"\r\n`);
    writeFileSync(files.path('in/note.txt'), Buffer.from(`\ufeffMine: ${link}.`, 'utf16le'));
    files.writeFile('in/trace.ndjson', [...traceLines(history)].join('\n'));
    files.writeFile('in/.hidden', 'no link');
    const { code, out, err } = await callCli('check', files.path('in'), '--expect', task);
    expect(code).toBe(1);
    expect(out.match(/(?<=^ok .*in.)\w.*(?= \()/gm)).toEqual([
      'anna/page.html:2',
      'list.csv:2',
      'note.txt:1',
      'trace.ndjson',
    ]);
    expect(err.match(/^[A-Z]+ .*/gm)).toEqual([`FAILED ${files.path('in/list.csv')}:3`]);
  });

  test('reports a submission that contains no run, and still grades the others', async () => {
    const fileWithoutLink = files.writeFile('empty.txt', 'I am number #1.');
    const { code, out, err } = await callCli(
      'check',
      fileWithoutLink,
      submission.link.slice(0, -5),
      submission.link,
      '--expect',
      task,
    );
    expect([code, out.split('\n').length]).toEqual([2, 1]);
    expect(err).toContain('The file does not contain a link to a run.');
    expect(err).toContain('truncated');
  });

  test('reports every file of a subfolder, including copies and files without a link', async () => {
    mkdirSync(files.path('class/section'), { recursive: true });
    for (const name of ['a', 'section/b', 'section/c']) files.writeFile(`class/${name}.txt`, submission.link);
    files.writeFile('class/section/d.txt', 'No link');
    const { code, out, err } = await callCli('check', files.path('class'), '--expect', task);
    expect([code, out.split('\n').length]).toEqual([2, 3]);
    expect(err).toMatch(/^UNREADABLE .*d\.txt/);
  });

  test('checks a link only once per file', async () => {
    const list = files.writeFile('copies.csv', `Student 1,${submission.link}\nStudent 2,${submission.link}`);
    expect((await callCli('check', list, '--expect', task)).out).toMatch(/^ok .*copies\.csv:1 .*$/);
  });

  test('allows a safety violation only if the task expects it', async () => {
    const taskWithoutViolation = files.writeFile('bare.json', anyClusterTask({ leader: 'S5' }));
    // `breaks` lists the safety properties that the run must violate.
    const taskWithViolation = files.writeFile(
      'breaks.json',
      anyClusterTask({ breaks: ['leaderCompleteness', 'stateMachineSafety'] }),
    );
    expect((await callCli('check', 'figure-8', '--expect', taskWithoutViolation)).err).toContain(
      'Unexpected violation',
    );
    expect(await callCli('check', 'figure-8', '--expect', taskWithViolation)).toMatchObject({ code: 0, err: '' });
  });

  test.each([
    ['a scenario that expects nothing', scenarioText({}), 'has no final expectations'],
    ['a run', JSON.stringify(defaultRun(1)), 'requires a scenario file'],
    ['invalid JSON', '{', 'task-2.json:1'],
  ])('rejects %s as a task', async (_, text, message) => {
    const { code, err } = await callCli('check', submission.link, '--expect', files.writeFile('task-2.json', text));
    expect(code).toBe(2);
    expect(err).toContain(message);
  });
});

test('does not print "ok" for a run that has no expectations', async () => {
  const noExpectations = files.writeFile('silent.json', scenarioText({}));
  const { code, out } = await callCli('check', submission.link, noExpectations, 'figure-8');
  expect(code).toBe(0);
  expect(out.split('\n').map((line) => line.split(' ', 1)[0])).toEqual(['no', 'no', 'ok']);
});
