import { expect, test } from 'vitest';
import { defaultRun, type Run } from '../../sim/index.ts';
import { impossibleStartWarning } from './impossible-logs.ts';

const WARNING = 'No run of Raft leads to these starting logs and terms. ';

const start = (...logs: readonly (readonly number[])[]) => ({
  ...defaultRun(1, 3),
  initial: logs.map((log, i) => ({ id: i + 1, currentTerm: 2, votedFor: 0, log })),
});

const reasonFor = (run: Run) => impossibleStartWarning(run).replace(WARNING, '');

test('each reason is one sentence that names servers and entry', () => {
  expect(reasonFor(start([2, 1], []))).toBe(
    'Terms never fall along a log, but entry 2 of S1, of term 1, follows one of a later term.',
  );
  expect(reasonFor(start([1, 3], []))).toBe('S1 has not reached term 3, so it cannot hold entry 2 of that term.');
  expect(reasonFor(start([1, 2, 2], [1, 1, 2]))).toBe(
    'S1 and S2 share entry 3 of term 2, so all before it must be equal, but entry 2 differs.',
  );
  expect(reasonFor(start([1, 2], [2]))).toBe(
    'Term 2 would need two leaders: it begins at entry 2 of S1 and at entry 1 of S2.',
  );
  expect(reasonFor(start([1, 1], [1, 1], [2]))).toBe(
    'With these logs and terms no majority can have elected a leader in term 2, but S3 holds entry 1 of it.',
  );
});

test('the warning lists every problem', () => {
  expect(impossibleStartWarning(start([2, 1], [1, 3]))).toBe(
    `${WARNING}${reasonFor(start([2, 1], []))} ${reasonFor(start([], [1, 3]))}`,
  );
});

test('servers that are not named are new, and count', () => {
  expect(impossibleStartWarning(start([1]))).toContain('no majority');
  expect(impossibleStartWarning(start([1], []))).toBe('');
});

test('nothing is said of a run without logs, nor where rules are off', () => {
  expect(impossibleStartWarning(defaultRun(1, 3))).toBe('');
  const run = start([1, 2], [2]);
  expect(impossibleStartWarning({ ...run, options: { ...run.options, unsafe: ['votesTwice'] } })).toBe('');
});
