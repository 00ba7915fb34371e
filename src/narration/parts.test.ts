import { expect, test } from 'vitest';
import { rehearse } from '../scenarios/index.ts';
import { LIBRARY } from '../scenarios/library/index.ts';
import { scenarioOf } from '../scenarios/testing/scenarios.ts';
import { describeEvent, eventsFrom } from '../sim/index.ts';
import { lowered, plain } from './parts.ts';
import { sentencesOf, spoken } from './sentence.ts';

test.each([
  ['It has voted.', 'it has voted.'],
  ['A majority agrees.', 'a majority agrees.'],
  ['Snapshots match.', 'snapshots match.'],
  ['S3 and S1 have it.', 'S3 and S1 have it.'],
  ['C1 waits.', 'C1 waits.'],
  ['RV-3 is off.', 'RV-3 is off.'],
  ['CheckQuorum is on.', 'CheckQuorum is on.'],
  ['Raft allows it.', 'Raft allows it.'],
  ['Figure 2 allows it.', 'Figure 2 allows it.'],
])('after a colon, "%s" becomes "%s"', (sentence, expected) => {
  expect(plain(lowered([sentence]))).toBe(expected);
});

// Screen readers and the CSV export both use the spoken form.
test('server and client names are capitalized in the spoken events of the membership scenarios', () => {
  const sentences = LIBRARY.filter(({ pack }) => pack === 'members').flatMap(({ text }) => {
    const { history } = rehearse(scenarioOf(text));
    return [...eventsFrom(history, 0)].flatMap((event) => sentencesOf(describeEvent(history, event)));
  });
  const texts = sentences.map((sentence) => plain(spoken(sentence)));
  expect(texts.filter((text) => /\b[sc]\d+\b/.test(text))).toEqual([]);
  expect(texts.some((text) => /: S\d+ and S\d+/.test(text))).toBe(true);
});
