import { expect, test } from 'vitest';
import { type StatusLine, uniformStatus } from './uniform-status.ts';

const lost = (width: number): StatusLine => ({ variants: ['lost contact with S4', 'can’t hear S4'], width });
const voted = (id: number, width: number): StatusLine => ({ variants: [`voted for S${id}`], width });
const shown = (...lines: StatusLine[]): string[] => lines.map((line) => uniformStatus(line, lines, 13));

test('servers in the same state get the longest wording that fits all of them', () => {
  expect(shown(lost(200), lost(150))).toEqual(['lost contact with S4', 'lost contact with S4']);
  expect(shown(lost(200), lost(95))).toEqual(['can’t hear S4', 'can’t hear S4']);
});

test('a line without room is hidden at every server, and other kinds of lines stay', () => {
  expect(shown(voted(1, 200), voted(2, 0), lost(200))).toEqual(['', '', 'lost contact with S4']);
});
