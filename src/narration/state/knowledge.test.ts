import { expect, test } from 'vitest';
import type { LastHeard } from '../../history/index.ts';
import { NO_EVENT } from '../../sim/state/types.ts';
import { believedText, lastHeardText } from './knowledge.ts';
import { plainText } from '../core/parts.ts';

const heard: LastHeard = { server: 1, event: 7, at: 1_276_000, term: 3, role: 'leader', lastIndex: 5 };
const now = 1_288_000;

test.each<[Partial<LastHeard>, string, string]>([
  [{}, 'Last heard from S1 12 ms ago: leads term 3, log to 5 at least.', 'leads term 3'],
  [{ lastIndex: 0 }, 'Last heard from S1 12 ms ago: leads term 3.', 'leads term 3'],
  [
    { at: now, role: 'candidate' },
    'Last heard from S1 just now: asks for votes in term 3, log to 5.',
    'asks for votes in term 3',
  ],
  [{ role: 'follower' }, 'Last heard from S1 12 ms ago: follows in term 3, log to 5 at least.', 'follows in term 3'],
  [
    { role: 'preCandidate' },
    'Last heard from S1 12 ms ago: asks who would vote for it after term 3, log to 5.',
    'asks who would vote for it after term 3',
  ],
  [
    { role: 'supporter', lastIndex: 0 },
    'Last heard from S1 12 ms ago: would say yes in term 3.',
    'would say yes in term 3',
  ],
  [{ role: 'unknown' }, 'Last heard from S1 12 ms ago: is in term 3, log to 5 at least.', 'is in term 3'],
  [{ event: NO_EVENT }, 'Has heard nothing from S1.', 'never heard'],
])('what was last heard: %j', (changes, sentence, short) => {
  expect(plainText(lastHeardText({ ...heard, ...changes }, now))).toBe(sentence);
  expect(plainText(believedText({ ...heard, ...changes }))).toBe(short);
});
