/**
 * Plays every built-in slide, and compares its frames with an independent replay.
 * @module-tag slow
 */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { hasClip } from '#content/lessons/clips.ts';
import { lessonFromScenario } from '#content/lessons/from-scenario.ts';
import { LESSONS } from '#content/lessons/index.ts';
import { slidesOf } from '#content/lessons/slides.ts';
import type { Lesson } from '#content/lessons/types.ts';
import { findLibraryScenario, SCENARIO_LIBRARY } from '#content/scenarios/index.ts';
import { IS_FULL_RUN } from '#dev/testing/cases.ts';
import { sweptLessons, sweptScenarios } from '#dev/testing/release/swept-content.ts';
import { memoize } from '#figures/film/memoize.ts';
import { arrivalOf, departureOf, mix } from '#figures/film/playhead.ts';
import type { Flight } from '#figures/film/types.ts';
import { illegibleTextsIn } from '#figures/testing/drawn-still.ts';
import { factsOf, type RunFacts } from '#figures/testing/run-facts.ts';
import { falseDrawingsIn } from '#figures/testing/still-falsehoods.ts';
import type { Scene } from '#scene/types.ts';
import { loadLessonRuns } from '#ui/store/lessons/lesson-runs.ts';
import { Picture } from '../../picture/Picture.tsx';
import { SlideContext } from '../../picture/slide-context.ts';
import { drawScene } from '../../picture/still/scene-drawing.ts';
import { sceneForView } from '../../picture/view-scene.ts';
import { createSlideScenes } from './slide-scenes.ts';
import { loadRun, SCENE_FETCHERS } from './testing/lesson-scenes.ts';

const LAPTOP = { width: 1280, height: 560 };
const PHONE = { width: 650, height: 470 };

async function storyOf({ text }: { readonly text: string }) {
  const scenario = (await loadRun({ text }))!;
  return lessonFromScenario(scenario, text, scenario.result)!;
}

async function filmOf(lesson: Lesson) {
  const runs = (await loadLessonRuns(lesson, { load: loadRun }))!;
  const scenes = createSlideScenes({ lesson, runs, isFromScenario: lesson.id === 'scenario' }, '', SCENE_FETCHERS);
  const slides = slidesOf(lesson).filter((slide) => hasClip(lesson, slide) && !slide.figure);
  return Promise.all(
    slides.map(async (slide) => ({
      slide,
      run: runs[slide.runName]!.storedRun.run,
      slideScene: await scenes.slideSceneOf(slide),
      clip: await scenes.clipOf(slide),
    })),
  );
}

type PlayedSlide = Awaited<ReturnType<typeof filmOf>>[number];

function markupAt({ slideScene, clip }: PlayedSlide, progress: number): string {
  const played = { clip, playhead: createStore(() => ({ progress, isPlaying: false })) };
  return renderToStaticMarkup(
    createElement(
      SlideContext,
      { value: { ...slideScene, played } },
      createElement(Picture, { ...slideScene, ...LAPTOP }),
    ),
  );
}

function faultsInFilm(film: readonly PlayedSlide[]): readonly string[] {
  const factsOfRun = memoize((run: PlayedSlide['run']) =>
    factsOf(run, Math.max(...film.map((played) => (played.run === run ? played.clip.cues.at(-1)!.moment.events : 0)))),
  );
  return film.flatMap((played) => faultsIn(played, factsOfRun));
}

function faultsIn(played: PlayedSlide, factsOfRun: (run: PlayedSlide['run']) => RunFacts): readonly string[] {
  const { slide, run, slideScene, clip } = played;
  expect(clip.pictures.at(-1)).toEqual(slideScene.scene);
  expect(markupAt(played, 0.5)).not.toMatch(/NaN|undefined/);
  if (!slide.focus.views.includes('logs')) return [];
  const facts = factsOfRun(run);
  const [laptop, phone] = [LAPTOP, PHONE].map((size) =>
    drawScene({ ...slideScene, ...size, scene: sceneForView(slideScene.scene, 'logs') }, null, undefined, slideScene),
  );
  const frames = laptop!.framesOf(clip);
  const falsehoods = clip.cues.flatMap(({ time, moment }) => {
    const rows = frames(time)
      .filter(({ name }) => !/^(arc|message):/.test(name))
      .map((sprite) => ({ ...sprite, kind: 'group' as const }));
    return falseDrawingsIn({ run: facts, start: 0, end: moment.events }, rows, laptop!.still).map(
      (fault) => `at ${time} s, ${fault}`,
    );
  });
  const illegible = [laptop!, phone!].flatMap(({ drawn, margin }) =>
    illegibleTextsIn({ ...drawn, width: drawn.width + margin.x, height: drawn.height + margin.y }),
  );
  return [...falsehoods, ...illegible].map((fault) => `step ${slide.step + 1}: ${fault}`);
}

/** Whether a message, an entry, a vote or a timer moves, or a timeline grows. */
function moves({
  slide: {
    focus: { views, fields },
  },
  clip,
}: PlayedSlide): boolean {
  const changes = (valueOf: (scene: Scene) => unknown) =>
    new Set(clip.pictures.map((scene) => JSON.stringify(valueOf(scene)))).size > 1;
  const [hasRows, hasRing] = [views.includes('logs'), views.includes('cluster')];
  return (
    ((hasRows || hasRing) && clip.flights.some(({ waypoints }) => waypoints[0]![1] !== waypoints.at(-1)![1])) ||
    (hasRows && changes(({ servers }) => servers.map(({ lastIndex }) => lastIndex))) ||
    ((hasRows || views.includes('votes')) && changes(({ servers }) => servers.map(({ votes }) => votes))) ||
    ((views.includes('timeline') || (hasRing && fields?.includes('electionTimer') === true)) &&
      changes(({ now }) => now))
  );
}

/** Where the picture's first view draws each server. */
const placesIn = (played: PlayedSlide) =>
  new Map(
    [...markupAt(played, 1).matchAll(/<g[^>]*data-draws="server:(\d+)[^>]*>/g)]
      .toReversed()
      .map(([tag, id]) => [id, /transform="(.*?)"/.exec(tag)?.[1]]),
  );

/** Two tests need each story's film, which is slow to make and too large to keep. */
const findingsInStory = memoize(async (scenario: (typeof SCENARIO_LIBRARY)[number]) => {
  const film = await filmOf(await storyOf(scenario));
  const places = film.map(placesIn);
  const nexts = film.slice(1).map((played, i) => ({
    moves: moves(played),
    stays: [...places[i]!].every(([id, place]) => places[i + 1]!.get(id) === place),
  }));
  return { faults: faultsInFilm(film), nexts };
});

describe('every frame of the rows is true', () => {
  test.each(sweptLessons({ offset: 1 }))('in the lesson $id', async (lesson) =>
    expect(faultsInFilm(await filmOf(lesson))).toEqual([]),
  );
  test.each(sweptScenarios({ offset: 1 }))('in the story $name', async (scenario) =>
    expect((await findingsInStory(scenario)).faults).toEqual([]),
  );
});

// The shares are those of the whole library.
test.runIf(IS_FULL_RUN)(
  'most Nexts of the built-in stories move something, and leave the servers in place',
  { tags: ['slow'], timeout: 600_000 },
  async () => {
    const nexts = [];
    for (const scenario of SCENARIO_LIBRARY) nexts.push(...(await findingsInStory(scenario)).nexts);
    expect.soft(nexts.filter((next) => next.moves).length / nexts.length).toBeGreaterThanOrEqual(0.75);
    expect.soft(nexts.filter((next) => next.stays).length / nexts.length).toBeGreaterThanOrEqual(0.85);
  },
);

test('the frames up to a question are the same without the rest of the story', async () => {
  const story = await storyOf(findLibraryScenario('retry-with-session')!);
  const asked = story.steps.findIndex(({ question }) => question);
  const { question, ...step } = story.steps[asked]!;
  const steps = [
    ...story.steps.slice(0, asked),
    { ...step, question: { ...question!, isSolutionWithheld: true as const } },
  ];
  const [whole, beginning] = [await filmOf(story), await filmOf({ ...story, steps })];
  const framesOf = (film: readonly PlayedSlide[]) =>
    film.flatMap((played) => [markupAt(played, 0.5), markupAt(played, 1)]);
  expect(whole[asked]!.slideScene.ensemble.length).toBeGreaterThan(1);
  expect(framesOf(whole.slice(0, asked + 1))).toEqual(framesOf(beginning));
});

test('stage (d) of Figure 8 shows only the election that S5 wins, and the overwrite', async () => {
  const lesson = LESSONS.find(({ id }) => id === 'figure-8-rule')!;
  const { clip } = (await filmOf(lesson)).find(({ slide }) => lesson.steps[slide.step]!.id === 'harmless')!;
  expect([...new Set(clip.flights.map(({ kind, term }) => `${kind} ${term}`))]).toEqual([
    'requestVote 5',
    'voteGranted 5',
    'appendEntries 5',
    'appendEntriesSuccess 5',
  ]);
});

describe('in the ring', () => {
  const electionFilm = () => filmOf(LESSONS.find(({ id }) => id === 'normal-election')!);
  const SHARES = [0, 0.3, 0.6, 0.999];

  /** Returns the markup at several times from `start` until just before `end`. */
  const markupBetween = (played: PlayedSlide, start: number, end: number): readonly string[] =>
    SHARES.map((share) => markupAt(played, mix(start, end, share) / played.clip.duration));

  test('a flight starts at its sender and ends at its receiver', async () => {
    const isWholeTrip = ({ fate, waypoints }: Flight): boolean => fate === 'arrives' && waypoints[0]![1] === 0;
    const played = (await electionFilm()).find(
      ({ slide, clip }) => slide.focus.views[0] === 'cluster' && clip.flights.some(isWholeTrip),
    )!;
    const numbersIn = (text: string): readonly number[] => text.match(/-?[\d.]+/g)!.map(Number);
    const places = [...placesIn(played)].map(([id, transform]) => [Number(id), ...numbersIn(transform!)] as const);
    for (const flight of played.clip.flights.filter(isWholeTrip)) {
      const nearestServers = markupBetween(played, departureOf(flight) + 1e-6, arrivalOf(flight)).map((markup) => {
        const [x, y] = numbersIn(
          new RegExp(`translate\\(([^)]*)\\)" data-draws="flight:${flight.message}"`).exec(markup)![1]!,
        );
        const distanceTo = ([, placeX, placeY]: readonly number[]): number => Math.hypot(placeX! - x!, placeY! - y!);
        return places.toSorted((a, b) => distanceTo(a) - distanceTo(b))[0]![0];
      });
      expect([nearestServers[0], nearestServers.at(-1)]).toEqual([flight.from, flight.to]);
    }
  });

  test('an election timer only runs down between two cues', async () => {
    const timesLeftIn = (markup: string): readonly number[] =>
      [...markup.matchAll(/data-draws="field:electionTimer:\d+"><text.*?<\/text>/g)].map(([label]) =>
        parseFloat(/in ([\d.]+)\s*ms/.exec(label)?.[1] ?? '0'),
      );
    const timed = (await electionFilm()).filter(({ slide }) => slide.focus.fields?.includes('electionTimer'));
    const changes = timed.flatMap((played) =>
      played.clip.cues.slice(1).flatMap(({ time }, i) => {
        const samples = markupBetween(played, played.clip.cues[i]!.time + 1e-6, time).map(timesLeftIn);
        return samples
          .slice(1)
          .flatMap((sample, j) => sample.map((timeLeft, server) => timeLeft - samples[j]![server]!));
      }),
    );
    expect(changes.filter((change) => change > 0)).toEqual([]);
    expect(changes.some((change) => change < 0)).toBe(true);
  });
});
