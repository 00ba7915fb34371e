import { expect, test } from 'vitest';
import { EventMark } from '../../../sim/state/types.ts';
import { createDwell, DWELL_MS } from './dwell.ts';

const SERVERS = 5;

function scene() {
  let wall = 0;
  const looking = createDwell(
    () => wall,
    () => DWELL_MS,
  );
  looking.begin(wall);
  /** Wall milliseconds for which it is looked at. */
  const saw = (marks: number, decides = false): number => {
    wall += 10_000;
    looking.recordEvent(marks, decides, SERVERS);
    return looking.getRemaining(wall);
  };
  return { looking, saw, begin: () => looking.begin(wall) };
}

test('what matters is looked at for a second, and what is routine is not', () => {
  const { saw } = scene();
  for (const marks of [EventMark.role, EventMark.fault, EventMark.append, EventMark.commit | EventMark.act])
    expect(saw(marks)).toBe(1000);
  for (const marks of [0, EventMark.act, EventMark.apply, EventMark.waits]) expect(saw(marks)).toBe(0);
});

test('what comes again is looked at once for each other server, and on the next way anew', () => {
  const { saw, begin } = scene();
  expect(Array.from({ length: 6 }, () => saw(EventMark.vote))).toEqual([1000, 1000, 1000, 1000, 0, 0]);
  expect(saw(EventMark.refusal), 'another kind').toBe(1000);
  begin();
  expect(saw(EventMark.vote)).toBe(1000);
});

test('what decides is looked at however dull it is', () => {
  const { saw } = scene();
  expect(saw(0, true)).toBe(1000);
});
