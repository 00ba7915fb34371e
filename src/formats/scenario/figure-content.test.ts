import { expect, test } from 'vitest';
import { isFigureContent } from './figure-content.ts';

test.each([
  [{ subjects: { clients: ['C1'] } }, true],
  [{ stepIds: [3], subjects: {} }, true],
  [null, false],
  [{ stepIds: 3, subjects: {} }, false],
  [{ subjects: { clients: 'C1' } }, false],
  [{ subjects: { colors: ['red'] } }, false],
  [{ subjects: { keys: ['k'.repeat(41)] } }, false],
])('whether a link may have the checks %j: %s', (ending, isValid) =>
  expect(isFigureContent({ checked: [ending] })).toBe(isValid),
);
