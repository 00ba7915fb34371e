import { expect, test } from 'vitest';
import { isBefore } from '../../../history/index.ts';
import { planAnimation } from './animation-frames.ts';
import { ELECTION, sequenceOfSteps } from './testing/sequences.ts';

test('covers the range in order, and pauses at each key event', () => {
  const sequence = sequenceOfSteps(ELECTION);
  const frames = planAnimation(sequence)!;
  expect([frames[0]!.moment, frames.at(-1)!.moment]).toEqual([sequence.start, sequence.end]);
  expect(frames.filter(({ moment }, i) => i > 0 && isBefore(moment, frames[i - 1]!.moment))).toEqual([]);
  const pauses = frames.filter(({ duration }) => duration >= 1000);
  expect(pauses.map(({ headline }) => headline)).toContain('S2 votes for S1');
  expect(pauses.length).toBeLessThan(frames.length);
});

test('does not attribute the actions to the reader', () => {
  const headlines = planAnimation(sequenceOfSteps([{ do: 'crash S3' }, ...ELECTION]))!.map(({ headline }) => headline);
  expect(headlines).toContain('Action: crash S3');
});

test('limits the number of frames, and rejects a range with too many key events', () => {
  const writes = (count: number) =>
    Array.from({ length: count }, () => [{ do: 'write', key: 'x', value: '1' }, { after: 300 }]).flat();
  expect(planAnimation(sequenceOfSteps([...ELECTION, ...writes(7)]))!.length).toBeLessThanOrEqual(160);
  expect(planAnimation(sequenceOfSteps([...ELECTION, ...writes(18)]))).toBeNull();
});
