import { expect, test } from 'vitest';
import { call } from './testing/session.ts';

const FIGURE_8 = ['search', '--logs', '1 2, 1 2, 1 3'];

test('a run that is found is printed step by step, and its link opens where it is so', async () => {
  const { code, out } = await call(...FIGURE_8, '--can', '{"leader": "S3"}');
  expect([code, out]).toEqual([0, expect.stringContaining('  2  S1 votes for S3, so S3 leads term 4.')]);
  const again = await call('search', /http\S+/.exec(out)![0], '--can', '{"leader": "S3"}');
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
  expect(await call(...args)).toEqual({ code, out: expect.stringContaining(text), err: '' });
});

test.each([
  [['figure-8'], 'wants a question'],
  [['--can', 'S1 win'], 'wants one start'],
  [['figure-8', '--can', 'S1', 'win'], 'want quotes'],
  [['figure-8', '--can', 'S1 wni'], 'Did you mean “S1 win”'],
  [['figure-8', '--can', 'S1 win', '--steps', '0'], '--steps wants a whole number'],
  [['figure-8', '--can', 'the network is partitioned'], 'cuts no links'],
  [['figure-8', '--rule', 'votesTwice'], 'brings its own start'],
  [['--logs', '1, 1 x'], 'Entry 2 of S2, “x”, is not a term'],
])('%j is refused', async (args, text) => {
  expect(await call('search', ...args)).toEqual({ code: 2, out: '', err: expect.stringContaining(text) });
});
