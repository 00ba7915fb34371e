/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { SCENARIO_LIBRARY } from '#content/scenarios/index.ts';
import { FIRST_SEED, seedsFor } from '#dev/testing/cases.ts';
import { forkHistory } from '#history/index.ts';
import { drawFigure } from './drawing/figure.ts';
import { planSlides } from './drawing/slides.ts';
import type { StorySource } from './story/tell.ts';
import { illegibleTextsIn, partsNamed, stillsIn } from './testing/drawn-still.ts';
import { randomSource, seedsFrom } from './testing/random-sources.ts';
import { factsOf } from './testing/run-facts.ts';
import { contradictionsIn } from './testing/still-contradictions.ts';
import { falseDrawingsIn, falseStatementsIn, type SectionFacts } from './testing/still-falsehoods.ts';
import { scenarioSourceOf, storyOf } from './testing/stories.ts';
import type { Story } from './story/types.ts';

const SLIDE_HEIGHT = 260;

function sectionFactsOf({ history }: StorySource, { panels }: Story): readonly SectionFacts[] {
  const run = factsOf(history.end.run, panels.at(-1)!.end);
  return panels.map(({ end }, i) => ({ run, start: panels[i - 1]?.end ?? 0, end }));
}

function drawingFaultsIn(source: StorySource): readonly string[] {
  const story = storyOf(source);
  const sections = sectionFactsOf(source, story);
  return [700, 360].flatMap((width) => {
    const figure = drawFigure({ kind: 'panels', story }, width);
    const panels = stillsIn(figure.shapes);
    const slides = planSlides(story, 'panels', width);
    const faults = story.panels.flatMap(({ still, label }, i) => {
      const section = sections[i]!;
      const pages = slides.pagesOf(i, SLIDE_HEIGHT);
      const onPages = pages.flatMap(({ shapes }) => stillsIn(shapes));
      for (const parts of [panels[i]!, onPages.flat()])
        expect(partsNamed(parts, 'server')).toHaveLength(section.run.after(section.end - 1).servers.size);
      return [
        ...[panels[i]!, ...onPages].flatMap((parts) => falseDrawingsIn(section, parts, still)),
        ...pages.flatMap((page) => illegibleTextsIn({ ...page, width, height: SLIDE_HEIGHT })),
      ].map((fault) => `${label} ${fault}`);
    });
    return [...illegibleTextsIn({ ...figure, width }), ...new Set(faults)].map((fault) => `at ${width} px, ${fault}`);
  });
}

function statementFaultsIn(source: StorySource): readonly string[] {
  const story = storyOf({ ...source, serverNames: undefined });
  const sections = sectionFactsOf(source, story);
  return story.panels.flatMap(({ still, label }, i) =>
    [...falseStatementsIn(sections[i]!, still), ...contradictionsIn(sections[i]!, still)].map(
      (fault) => `${label} ${fault}`,
    ),
  );
}

/** Tells the first half of a story, with and without the rest of its run. */
function leaksIn(source: StorySource): readonly string[] {
  const notes = source.notes.slice(0, Math.ceil(source.notes.length / 2));
  if (notes.length === 0) return [];
  const { moment } = notes.at(-1)!;
  const [withRest, withoutRest] = [source.history, forkHistory(source.history, moment)].map((history) => {
    const { panels, colorTerms } = storyOf({ ...source, history, notes, eventCount: moment.events });
    return JSON.stringify([panels, colorTerms]);
  });
  return withRest === withoutRest ? [] : ['later steps change a still'];
}

describe.for([
  ['a drawn still is legible, and shows the run’s state', drawingFaultsIn, 25],
  ['a still’s notes and arcs are true, and agree with its logs, roles and cuts', statementFaultsIn, 150],
  ['the stills up to a question are the same whatever follows', leaksIn, 20],
] as const)('%s', ([, faultsIn, count]) => {
  const faultsOfSeeds = (seeds: readonly number[]) =>
    seeds.flatMap((seed) => faultsIn(randomSource(seed)).map((fault) => `${seed}: ${fault}`));

  test('in a few random stories', () => expect(faultsOfSeeds(seedsFrom(FIRST_SEED, 2))).toEqual([]));

  test('in many random stories', () => expect(faultsOfSeeds(seedsFor(count, 2))).toEqual([]));
});

test.each([
  [9_200_809, 'a lost RequestVote and a delayed heartbeat share a link with the request that won'],
  [9_300_867, 'a rejection is dated before a catch-up, and a partition follows'],
  [9_401_338, 'the acknowledgment of a snapshot is lost'],
])('the stills of the rare story with seed %i are true: %s', (seed) =>
  expect(statementFaultsIn(randomSource(seed))).toEqual([]),
);

test('the notes and arcs are true in the stills of every built-in scenario', () => {
  const faults = SCENARIO_LIBRARY.flatMap(({ name, text }) =>
    statementFaultsIn(scenarioSourceOf(text)).map((fault) => `${name}: ${fault}`),
  );
  expect(faults).toEqual([]);
});
