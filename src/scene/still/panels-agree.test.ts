/** A story's panel and the scene of the same moment choose different things, but never disagree. */
import { expect, test } from 'vitest';
import { seedsFor } from '#dev/testing/cases.ts';
import { isLossNote } from '#figures/drawing/still/losses.ts';
import type { Still, StillRow } from '#figures/still/types.ts';
import type { StorySource } from '#figures/story/tell.ts';
import { randomSource } from '#figures/testing/random-sources.ts';
import { scenarioSourceOf, storyOf } from '#figures/testing/stories.ts';
import { momentAfter, seek } from '#history/record/navigation.ts';
import { buildScene } from '../builder.ts';
import { stillOf } from './still-of.ts';

const OPTIONS = { hidesAnswerSpoilers: false, isNarrow: false, maxRowCount: 20, isCompared: false };

const factsOf = ({ state, nonVoterStatus, lastIndex, snapshot, entries, tally, notes }: StillRow, other: Still) => ({
  state,
  nonVoterStatus,
  lastIndex,
  snapshotIndex: snapshot?.index,
  tally,
  entries: entries.flatMap(({ texts: _, ...entry }) => (other.indexes.includes(entry.index) ? entry : [])),
  lost: notes.filter(isLossNote).map((note) => note.entries!.map(({ texts: _, ...entry }) => entry)),
  words: notes.flatMap(({ texts }) => (/in memory|on disk|member|^learner|^down|^paused/.test(texts[0]!) ? texts : [])),
});

/** Returns the rows of the last panel. The first panel is left out, because it tells only the end of its section. */
function expectAgreement(source: StorySource): readonly ReturnType<typeof factsOf>[] {
  const { history } = source;
  const { panels } = storyOf({ ...source, serverNames: undefined });
  let last: readonly ReturnType<typeof factsOf>[] = [];
  for (const [i, { still, end }] of panels.slice(1).entries()) {
    const showEventsSince = momentAfter(history, panels[i]!.end - 1);
    seek(history, momentAfter(history, end - 1));
    const other = stillOf(buildScene(history, { focus: { views: ['logs'] }, showEventsSince }), OPTIONS);
    last = still.rows.toSorted((a, b) => a.id - b.id).map((row) => factsOf(row, other));
    expect(other.rows.map((row) => factsOf(row, still))).toEqual(last);
  }
  return last;
}

const rowsAfter = (...lines: readonly string[]) =>
  expectAgreement(scenarioSourceOf(['servers: 3', ...lines].join('\n')));

test('a server is not a member as soon as the leader has appended its removal', () => {
  const rows = rowsAfter('elect S1', 'replicate: One.', 'remove S3: Two.');
  expect(rows.map(({ nonVoterStatus }) => nonVoterStatus)).toEqual([undefined, undefined, 'none']);
  // S3 doesn't know that it was removed.
  expect(rows.flatMap(({ words }) => words)).toEqual([]);
  expect(rowsAfter('elect S1', 'replicate: One.', 'remove S1', 'replicate: Two.')[0]!.words).toEqual(['not a member']);
});

test('a server whose removal is committed says that it is not a member, even if it does not know that or is down', () => {
  expect(rowsAfter('elect S1', 'replicate: One.', 'remove S3', 'replicate: Two.')[2]!.words).toEqual(['not a member']);
  const rows = rowsAfter('elect S1', 'replicate', 'crash S3: One.', 'remove S3', 'replicate: Two.');
  expect(rows[2]!.words).toEqual(['down', 'not a member']);
});

test('an entry is in memory only until a crash loses it, and the restart loses nothing more', () => {
  const written = ['options: no noop, diskLatency 50', 'elect S1: One.', 'write x=1'];
  expect(rowsAfter(...written)[0]).toMatchObject({ lost: [], words: ['entry 1 in memory only'] });
  expect(rowsAfter(...written, 'crash S1')[0]).toMatchObject({
    lost: [[{ index: 1 }]],
    words: ['loses what was not yet on disk'],
  });
  expect(rowsAfter(...written, 'crash S1: Two.', 'restart S1')[0]).toMatchObject({ lost: [], words: [] });
});

test('an entry that is appended and overwritten between two pictures is lost', () => {
  const steps = ['elect S1: One.', 'isolate S1', 'write x=1', 'elect S2', 'write x=2', 'heal', 'replicate: Two.'];
  expect(rowsAfter('options: no noop', ...steps).map(({ lost }) => lost)).toMatchObject([[[{ term: 1 }]], [], []]);
});

test('the panels and the scenes of random stories agree', { tags: ['slow'] }, () => {
  for (const seed of seedsFor(120)) expectAgreement(randomSource(seed));
});
