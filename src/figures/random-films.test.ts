/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { SCENARIO_LIBRARY } from '#content/scenarios/index.ts';
import { FIRST_SEED, seedsFor } from '#dev/testing/cases.ts';
import { framesOf } from './drawing/film/frames.ts';
import type { Frames } from './drawing/film/sprite.ts';
import { drawStill } from './drawing/still/draw.ts';
import { layOutStills } from './drawing/still/layout.ts';
import { filmStory, type StorySource } from './story/tell.ts';
import { serverOrderOf } from './story/types.ts';
import { falseFlightsIn, falseStatesIn, timesOf } from './testing/film-falsehoods.ts';
import { randomSource } from './testing/random-sources.ts';
import { factsOf } from './testing/run-facts.ts';
import { scenarioSourceOf } from './testing/stories.ts';

const differ = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b);

function faultsIn(source: StorySource, width: number): readonly string[] {
  const film = filmStory(source);
  if (!film.ok) throw new Error(film.problem);
  const { panels, colorTerms } = film.story;
  const run = factsOf(source.history.end.run, source.history.end.events);
  const layout = layOutStills(
    panels.map(({ still }) => still),
    { width, height: 440, order: serverOrderOf(film.story), colorTerms },
  );
  return panels.flatMap(({ label, still, end }, i) => {
    const clip = film.clipOf(i);
    const createFrames = (): Frames => framesOf(clip, (cue) => clip.pictures[cue]!, layout);
    const frames = createFrames();
    const facts = { run, start: panels[i - 1]?.end ?? 0, end, clip, frames };
    const someTimes = timesOf(clip).filter((_, position) => position % 7 === 3);
    return [
      ...falseStatesIn(facts),
      ...falseFlightsIn(facts),
      clip.duration > 5 && `lasts ${clip.duration} s`,
      differ(frames(clip.duration), drawStill(still, layout).shapes) && 'the last frame is not the panel',
      differ(someTimes.map(frames), someTimes.toReversed().map(createFrames()).toReversed()) &&
        'a frame differs when the clip plays backward',
    ].flatMap((fault) => (fault ? `${label} ${fault}` : []));
  });
}

describe('a film shows only the states and the messages of its run, in their order', () => {
  const faultsOfSeeds = (seeds: readonly number[]): readonly string[] =>
    seeds.flatMap((seed) => faultsIn(randomSource(seed), seed % 3 ? 700 : 360).map((fault) => `${seed}: ${fault}`));

  test('in a random story', () => expect(faultsOfSeeds([FIRST_SEED])).toEqual([]));

  test('in many random stories', () => expect(faultsOfSeeds(seedsFor(20, 1))).toEqual([]));

  test('if several AppendEntries for the same index arrive together', () =>
    expect(faultsOfSeeds([25, 96])).toEqual([]));

  test.for(['figure-8', 'split-vote', 'minority-partition'])('in %s', (name) => {
    const { text } = SCENARIO_LIBRARY.find((scenario) => scenario.name === name)!;
    expect(faultsIn(scenarioSourceOf(text), 700)).toEqual([]);
  });
});
