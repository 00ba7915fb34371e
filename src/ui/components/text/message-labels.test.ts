import { expect, test } from 'vitest';
import { nameOfMessage } from '../../../narration/index.ts';
import { makeMessage } from '../../testing/scene.ts';
import { messageLabel } from './message-labels.ts';

test.each([
  ['mismatch', 'Log mismatch', 'Log mismatch from S2 to S1'],
  ['oldTerm', 'Old term', 'Refusal for an old term from S2 to S1'],
] as const)('a refused append (%s) is seen and heard with its reason', (kind, seen, heard) => {
  expect(messageLabel(kind, 0)).toBe(seen);
  expect(nameOfMessage(makeMessage(1, { kind, from: 2, to: 1 }), 0)).toContain(heard);
});
