import { expect, test } from 'vitest';
import { legendItemsThatFit } from './LogLegend.tsx';

test('drops the legend items that do not fit in the given width and number of lines', () => {
  // `open` is the legend item for an uncommitted entry, and `known` is the item for the commitIndex bar.
  const items = ['removed', 'committed', 'open', 'known', 'applied', 'noop'] as const;
  const metrics = { fontSize: 14, gap: 12, lineCount: 2 };
  expect(legendItemsThatFit(items, 490, metrics)).toEqual(items);
  expect(legendItemsThatFit(items, 330, metrics)).toEqual(items.slice(0, -1));
  expect(legendItemsThatFit(items, 300, { ...metrics, lineCount: 1 })).toEqual(['removed', 'committed']);
});
