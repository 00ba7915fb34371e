import { expect, test } from 'vitest';
import { callCli } from '../../testing/session.ts';

const FIGURE_8 = ['search', '--logs', '1 2, 1 2, 1 3'];

test('a run that is found is printed step by step, and its link opens where it is so', async () => {
  const { code, out } = await callCli(...FIGURE_8, '--can', '{"leader": "S3"}');
  expect([code, out]).toEqual([0, expect.stringContaining('  2  S1 votes for S3, so S3 leads term 4.')]);
  const again = await callCli('search', /http\S+/.exec(out)![0], '--can', '{"leader": "S3"}');
  expect(again.out).toContain('It is so already');
});

test.each([
  [[...FIGURE_8, '--cannot', 'entry 2 be lost'], 1, 'Here is the shortest run'],
  [[...FIGURE_8, '--can', 'entry 1 be lost', '--steps', '4'], 1, 'No, within these bounds: 4 steps, term 5'],
  [[...FIGURE_8, '--cannot', 'entry 1 be lost', '--steps', 'any', '--term', '4'], 0, 'more steps reach no other'],
  [[...FIGURE_8, '--cannot', 'entry 1 be lost', '--states', '100'], 3, 'Not finished'],
  [['search', 'figure-8', '--can', 'safety break'], 0, 'It is so already'],
  [['search', 'figure-8', '--at', '0s', '--can', 'safety break', '--steps', '2'], 1, 'No, within'],
  [['search', '--servers', '3', '--unsafe', 'votesTwice', '--can', 'safety break'], 0, 'have both been leader'],
  [['search', '--logs', '1; 1; -'], 0, 'of 4 steps'],
  [['search', '--logs', '2 1, 1, 1'], 1, 'Terms never fall'],
  [['search', '--rule', 'forgetsVote'], 0, 'crashes and restarts'],
  [['search', '--rule', 'addsBehind'], 0, 'added-behind'],
])('%j ends with %i', async (args, code, text) => {
  expect(await callCli(...args)).toEqual({ code, out: expect.stringContaining(text), err: '' });
});

test.each([
  [['figure-8'], 'wants a question'],
  [['--can', 'S1 win'], 'wants one start'],
  [['figure-8', '--can', 'S1', 'win'], 'want quotes'],
  [['figure-8', '--can', 'S1 wni'], '  Can S1 still win an election?'],
  [['figure-8', '--can', 'S1 win', '--steps', '0'], '--steps wants a whole number'],
  [['figure-8', '--can', 'the network is partitioned'], 'cuts no links'],
  [['figure-8', '--rule', 'votesTwice'], 'brings its own start'],
  [['--logs', '1, 1 x'], 'Entry 2 of S2, “x”, is not a term'],
])('%j is refused', async (args, text) => {
  expect(await callCli('search', ...args)).toEqual({ code: 2, out: '', err: expect.stringContaining(text) });
});

test.each([
  ['entry 2 be overwritten', 'Can entry 2 of term 2 still be overwritten?'],
  ['log entry 2 be lost', 'Can entry 2 of term 2 still be lost?'],
  ['node 3 win', 'Can S3 still win an election?'],
  ['S3 win the next election', 'Can S3 be the next server to win an election?'],
  ['S3 be elected as leader in term 4', 'Can S3 still win an election in term 4?'],
  ['there be two leaders at the same time', 'Can it happen that two servers are leaders at the same time?'],
  ['split brain', 'Election Safety only rules out two leaders in the same term.'],
  ['S1 vote for S3', 'Can S1 vote for S3?'],
  ['S3 win if S1 is down', 'Can S3 still win an election while S1 is down?'],
  ['a stale read', 'Can a client read an old value by ReadIndex?', 1],
])('restates and answers “%s”', async (text, restated, code = 0) => {
  const result = await callCli(...FIGURE_8, '--can', text, '--steps', '6');
  expect(result).toEqual({ code, out: expect.stringContaining(restated), err: '' });
});
