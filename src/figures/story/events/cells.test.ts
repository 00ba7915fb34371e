import { expect, test } from 'vitest';
import { storyOfLines } from '../../testing/stories.ts';
import type { LogEnd } from '../types.ts';

/** Each log that the rows show of a server. */
const logsOf = (server: number, ...lines: readonly string[]): readonly LogEnd[] =>
  storyOfLines(...lines).sequence.rows.flatMap(({ marks }) => marks.find(({ party }) => party === server)?.log ?? []);

const LED = ['servers: 3', 'options: no noop', 'elect S1'];

test.each([
  [3, ['committed']],
  [5, ['uncommitted']],
])('in a cluster of %i, an entry’s second copy is %j from the event that stores it', (servers, looks) => {
  const lines = [`servers: ${servers}`, 'options: no noop', 'elect S1', 'write', 'deliver from S1 to S2'];
  expect(logsOf(1, ...lines).map(({ cells }) => cells[0]!.look)).toEqual(['uncommitted']);
  expect(logsOf(2, ...lines).map(({ cells }) => cells[0]!.look)).toEqual(looks);
  expect(
    storyOfLines(...lines)
      .panels.at(-1)!
      .still.rows[0]!.entries.map(({ look }) => look),
  ).toEqual(looks);
});

test('the leader’s log is drawn again when it learns that its entry is committed', () => {
  const logs = logsOf(1, ...LED, 'write', 'deliver from S1 to S2', 'deliver from S2 to S1');
  expect(logs.map(({ cells }) => cells[0]!.look)).toEqual(['uncommitted', 'committed']);
});

test('a starting entry may be committed, until a leader commits it', () => {
  const logs = logsOf(1, 'servers: 3', 'start S1 in term 1 with log 1', 'elect S1: Elected.', 'replicate');
  expect(logs.map(({ cells }) => cells.map(({ look }) => look).join())).toEqual([
    'unknown',

    'committed,committed',
  ]);
});

test.each([
  [
    ['write x=5', 'delete x', 'increment y'],
    ['x=5', 'del x', 'y+1'],
  ],
  [
    ['add S4 as learner', 'replicate', 'promote S4', 'replicate'],
    ['learner S4', 'add S4'],
  ],
  [
    ['remove S2', 'replicate', 'demote S3'],
    ['remove S2', 'learner S3'],
  ],
  [
    ['change voters to S1', 'replicate', 'replicate'],
    ['C_old,new', 'C_new'],
  ],
])('the steps %j append %j', (steps, texts) => {
  const { entries } = storyOfLines('servers: 3', 'elect S1', 'replicate', ...steps).panels.at(-1)!.still.rows[0]!;
  expect(entries.map((entry) => entry.texts[0])).toEqual(['no-op', ...texts]);
});

test.each([
  [3, 0, [1, 2, 3]],
  [5, 2, [3, 4, 5]],
])('a log of %i entries leaves out %i, and shows %j', (count, hiddenCount, indexes) => {
  const log = logsOf(1, ...LED, `write ${count} entries: Written.`).at(-1)!;
  expect([log.hiddenCount, log.cells.map(({ index }) => index)]).toEqual([hiddenCount, indexes]);
});

test('a row has its new entries, and the one before a single new entry if other servers lack it', () => {
  const logs = logsOf(1, ...LED, 'write: One.', 'write', 'write: Three.', 'write: Four.');
  expect(logs.map(({ cells }) => cells.map(({ index }) => index))).toEqual([[1], [2, 3], [3, 4]]);
  expect(logs.map(({ firstNeeded }) => firstNeeded)).toEqual([1, 2, 4]);
});
