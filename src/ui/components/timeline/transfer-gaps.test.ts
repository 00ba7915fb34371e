import { expect, test } from 'vitest';
import { MS } from '../../../sim/util/time.ts';
import type { TimelineMark } from '../../store/index.ts';
import { transferGaps } from './transfer-gaps.ts';

const position = (at: number) => ({ at: at * MS, event: at });
const transfer: TimelineMark = {
  ...position(100),
  server: 1,
  kind: 'command',
  name: 'transfer',
  args: { server: 1, to: 2 },
};
const leads = (at: number, server: number): TimelineMark => ({
  ...position(at),
  server,
  kind: 'leader',
  name: '',
  args: {},
});
/** S1 leads until it hears of term 2. */
const piecesOf = () => [
  { at: 0, role: 'leader', term: 1, status: 'up' } as const,
  { at: 110 * MS, role: 'follower', term: 2, status: 'up' } as const,
];

test('a handover costs the time from the last word of one leader to the first of the next', () => {
  expect([...transferGaps([transfer, leads(117, 2)], piecesOf)]).toEqual([[117, 7 * MS]]);
});

test('it costs nothing where the successor leads before the other has heard of it', () => {
  expect([...transferGaps([transfer, leads(108, 2)], piecesOf)]).toEqual([[108, 0]]);
});

test('whoever else leads next has won an election like any other', () => {
  expect(transferGaps([transfer, leads(300, 3)], piecesOf).size).toBe(0);
  expect(transferGaps([leads(50, 2), transfer], piecesOf).size).toBe(0);
});
