/** Sweeps everything that the views and the command line are given for the commands of typed entries. */
import { range } from 'd3';
import { describe, expect, test } from 'vitest';
import { describeTask } from '#content/homework/task.ts';
import { seedsFor } from '#dev/testing/cases.ts';
import { rowText } from '#figures/output/alternative-text.ts';
import { filmOfLines, scenarioSourceOf, storyOf } from '#figures/testing/stories.ts';
import { tell } from '#figures/testing/told-slides.ts';
import { readAssignment, writeStudentAssignment } from '#formats/assignment/file.ts';
import type { TaskAssignment } from '#formats/assignment/types.ts';
import { FOCUS_FIELDS } from '#formats/focus.ts';
import { readLink, writeRunLink } from '#formats/link/index.ts';
import { shownDataOf } from '#frame/shown-data.ts';
import { taskWithSolution } from '#grading/testing/task.ts';
import { describeEvent, endMoment, eventsFrom, type History, shownHistory } from '#history/index.ts';
import { RUN_START } from '#history/record/moment.ts';
import {
  crash,
  elect,
  LET_IT_RUN,
  manualRun,
  playSteps,
  replicate,
  restart,
  transcriptOf,
  tryStep,
  WRITE,
} from '#history/testing/steps.ts';
import { plainText, sentenceOf } from '#narration/index.ts';
import { buildScene } from '#scene/builder.ts';
import type { Scene } from '#scene/types.ts';
import { stateHash } from '#sim/analysis/state-hash.ts';
import { parseRun } from '#sim/run-parser.ts';
import { createRandomSource, pickRandom } from '#sim/random-runs/random-source.ts';
import { entryAt } from '#frame/log-cells.ts';

const sceneOf = (history: History): Scene =>
  buildScene(history, {
    focus: { views: ['logs', 'replicas', 'timeline'], messages: [{}], fields: FOCUS_FIELDS, entries: [{ index: 2 }] },
    showEventsSince: RUN_START,
  });

function checkRandomRun(seed: number): void {
  const random = createRandomSource(seed);
  const logs = [[1, 1, 2, 2], [1, 1, 3], [1]];
  const initial = logs.map((log, i) => ({ id: i + 1, currentTerm: 3, votedFor: 0, log }));
  const branches = playSteps({ ...manualRun(3, { noop: false }, seed), initial }, [elect(1 + (seed % 2))]);
  const shown: unknown[] = [];
  for (let i = 0; i < 10; i++) {
    const id = pickRandom([1, 2, 3], random);
    tryStep(branches, pickRandom([WRITE, replicate(), replicate(id), elect(id), crash(id), restart(id)], random));
    shown.push(sceneOf(shownHistory(branches)), shownDataOf(shownHistory(branches).world));
  }
  for (const step of [...[1, 2, 3].map(restart), LET_IT_RUN]) tryStep(branches, step);
  const history = shownHistory(branches);
  const story = storyOf({ title: '', history, notes: [] });
  const sentences = [
    ...transcriptOf(branches),
    ...story.sequence.rows.map(rowText),
    ...Array.from(eventsFrom(history, 0), (event) => sentenceOf(describeEvent(event))).flatMap(
      ({ headline, reason }) => [plainText(headline), plainText(reason)],
    ),
    JSON.stringify(tell(history).texts),
  ].join('\n');
  // A client's values start at 5.
  expect(
    JSON.stringify([shown, story, sentences]).match(
      /.{0,80}(x=[1-4]\b|"x","[1-4]"|"values":\[[^\]]*"[1-4]").{0,20}/,
    )?.[0],
    `seed ${seed}`,
  ).toBeUndefined();
  expect(sentences.match(/.*(no-op|undefined|\S {2}| [.,]).*/)?.[0], `seed ${seed}`).toBeUndefined();
}

test('nothing shows a made-up command or its value in a few random runs', () => range(2).forEach(checkRandomRun));

test('nothing shows a made-up command or its value in many random runs', { tags: ['slow'] }, () =>
  seedsFor(30, 1).forEach(checkRandomRun),
);

describe('with two entries that conflict at index 2', () => {
  const START = [
    'servers: 3',
    'options: no noop',
    'start S1 and S2 in term 3 with log 1 3',
    'start S3 in term 3 with log 1 2',
  ];
  const COMMIT = ['elect S1', 'write y=1', 'replicate to S2'];
  const play = (...lines: readonly string[]): History => scenarioSourceOf([...START, ...lines].join('\n')).history;
  function commandsAt(history: History, server: number): readonly string[] {
    const { logs } = sceneOf(history);
    return range(1, 5).flatMap((index) => entryAt(logs, server, index)?.command ?? []);
  }

  test('a sentence tells them apart by their terms', () => {
    const initial = [
      [1, 3],
      [1, 3],
      [1, 2],
    ].map((log, i) => ({ id: i + 1, currentTerm: 3, votedFor: 0, log }));
    const branches = playSteps({ ...manualRun(3, { noop: false }), initial }, [elect(1), replicate(3)]);
    expect(transcriptOf(branches).at(-1)).toMatch(/deletes entry 2 from term 2.* stores entry 2 from term 3/);
  });

  test('a client’s entry keeps its command and its value, even if a typed entry has the same', () => {
    const history = play('elect S1', 'write x=2', 'replicate to S2: S1 commits x=2.', 'read x');
    expect(commandsAt(history, 1)).toEqual(['', '', 'x=2']);
    expect(shownDataOf(history.world).values[0]).toBe('2');
  });

  test('the Data column neither shows a made-up value nor denies it', () => {
    const { world } = play(...COMMIT, 'write x=9');
    expect(shownDataOf(world).values).toEqual([undefined, expect.toBeOneOf([undefined, null]), null]);
  });

  test('a read shows the command of only the entry whose value it returns', () => {
    const history = play(...COMMIT, 'isolate S3', 'read x');
    expect([1, 3].map((id) => commandsAt(history, id))).toEqual([
      ['', 'x=2', 'y=1'],
      ['', ''],
    ]);
    expect(shownDataOf(history.world).values[0]).toBe('2');
  });

  test('a story keeps the command that it names, when it is stored or shared too, and has the same hash', async () => {
    const [named, plain] = [
      play('elect S1: All have x=1.', ...COMMIT.slice(1)),
      play('elect S1: All agree.', ...COMMIT.slice(1)),
    ];
    expect([named, plain].map((history) => commandsAt(history, 3))).toEqual([
      ['x=1', ''],
      ['', ''],
    ]);
    expect(stateHash(named.end)).toBe(stateHash(plain.end));
    expect(parseRun(named.end.run)).toMatchObject({ run: { namedEntries: [1] } });
    const moment = endMoment(named);
    const story = [{ moment, note: 'All have x=1.', question: null }];
    const link = await writeRunLink({
      run: plain.end.run,
      branches: null,
      moment,
      end: moment,
      viewState: {},
      title: '',
      story,
    });
    expect(JSON.stringify(await readLink(link))).toContain('"namedEntries":[1]');
  });

  test('a film has only the command that a caption names', () => {
    const film = filmOfLines(...START, 'elect S1: All have x=1.', 'replicate: S3 is repaired.');
    expect(new Set(JSON.stringify(film).match(/x=\d/g))).toEqual(new Set(['x=1']));
  });
});

describe('an assignment shows the command that it names', () => {
  const STORY = 'servers: 3\nstart S1 and S2 in term 3 with log 1 3\nstart S3 in term 3 with log 1\nelect S1\n';

  test.each(['S3 has x=2', 'x=2 is committed', 'x is 2'])('in the goal “%s”', (goal) => {
    const read = readAssignment(`${STORY}final check ${goal}`);
    const studentsCopy = read.ok && readAssignment(writeStudentAssignment(read.assignment));
    expect(studentsCopy).toMatchObject({ assignment: { scenario: { initialRun: { namedEntries: [2] } } } });
  });

  test('in a task’s instructions, hint or goal, unless a student can write the same value', () => {
    const { end } = scenarioSourceOf(STORY).history;
    const task = taskWithSolution('');
    const namedBy = (changes: Partial<TaskAssignment>) =>
      describeTask({ ...task, start: { ...task.start, run: end.run }, ...changes }).setup.run.namedEntries;
    const instructions = 'Copy x=2 to S3.';
    expect([
      namedBy({}),
      namedBy({ instructions, hint: 'All have x=1.' }),
      namedBy({ rules: { ...task.rules, goal: { hasEntry: { S3: { 'x=2': true } } } } }),
      namedBy({ instructions, rules: { ...task.rules, actions: [{ name: 'write', args: { value: '2' } }] } }),
    ]).toEqual([undefined, [1, 2], [2], undefined]);
  });
});
