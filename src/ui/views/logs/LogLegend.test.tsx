import { expect, test } from 'vitest';
import { legendItemsThatFit } from './LogLegend.tsx';

test('in front of a class the legend holds no more than its two lines do', () => {
  const items = ['removed', 'committed', 'open', 'known', 'applied', 'noop'] as const;
  const type = { size: 14, between: 12, lines: 2 };
  expect(legendItemsThatFit(items, 490, type)).toEqual(items);
  expect(legendItemsThatFit(items, 330, type)).toEqual(items.slice(0, -1));
  expect(legendItemsThatFit(items, 300, { ...type, lines: 1 })).toEqual(['removed', 'committed']);
});
