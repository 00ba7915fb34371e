import { expect, test } from 'vitest';
import { isFiltering, NO_FILTER, passesFilter } from './scenario-filter.ts';

const card = { topicId: 'safety', servers: 5, minutes: 8 } as const;

test.each([
  [{}, true],
  [{ maxMinutes: 5 }, false],
  [{ maxMinutes: 8 }, true],
  [{ servers: 3 }, false],
  [{ servers: 5, topicId: 'safety' }, true],
  [{ servers: 5, topicId: 'elections' }, false],
])('an 8-minute scenario about safety with 5 servers passes the filter %o: %s', (filter, passes) =>
  expect(passesFilter(card, { ...NO_FILTER, ...filter })).toBe(passes),
);

test('any one field turns the filter on', () => {
  expect(isFiltering(NO_FILTER)).toBe(false);
  expect(isFiltering({ ...NO_FILTER, servers: 3 })).toBe(true);
});
