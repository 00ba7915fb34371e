import { expect, test } from 'vitest';
import { pluralize, formatList } from './english.ts';

test('pluralize uses the singular only for a count of one', () => {
  expect([0, 1, 2].map((n) => pluralize(n, 'entry', 'entries'))).toEqual(['0 entries', '1 entry', '2 entries']);
});

test('formatList puts the conjunction before the last item, and omits it for a single item', () => {
  const names = ['S1', 'S2', 'S3'];
  expect([0, 1, 2, 3].map((n) => formatList(names.slice(0, n), 'and'))).toEqual([
    '',
    'S1',
    'S1 and S2',
    'S1, S2 and S3',
  ]);
});
