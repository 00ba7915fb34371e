import { expect, test } from 'vitest';
import { legendItemsThatFit } from './LogLegend.tsx';

test('drops the legend items that do not fit in the given width and number of lines', () => {
  const items = ['removed', 'committed', 'open', 'known', 'applied', 'noop'] as const;
  const type = { size: 14, between: 12, lines: 2 };
  expect(legendItemsThatFit(items, 490, type)).toEqual(items);
  expect(legendItemsThatFit(items, 330, type)).toEqual(items.slice(0, -1));
  expect(legendItemsThatFit(items, 300, { ...type, lines: 1 })).toEqual(['removed', 'committed']);
});
