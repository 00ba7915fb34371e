/** The lessons and scenarios that a sweep visits: its fixed sample, and all that have changed since the last release. */
import { type Lesson, LESSONS } from '#content/lessons/index.ts';
import { slidesOf } from '#content/lessons/slides.ts';
import { type LibraryScenario, SCENARIO_LIBRARY } from '#content/scenarios/index.ts';
import { sampleOf } from '../cases.ts';
import { hasChangedSinceRelease } from './digests.ts';

interface Sample {
  /** Sweeps with different offsets visit different content. */
  readonly offset?: number;
  /** The ids of the content that has had a fault of the sweep's kind. */
  readonly formerFailures?: readonly string[];
}

function sweep<Content>(
  kind: 'lesson' | 'scenario',
  contents: readonly Content[],
  idOf: (content: Content) => string,
  { offset = 0, formerFailures = [] }: Sample,
): readonly Content[] {
  const unknownIds = formerFailures.filter((id) => !contents.some((content) => idOf(content) === id));
  if (unknownIds.length > 0) throw new Error(`No ${kind} has the id ${unknownIds.join(' or ')}.`);
  return sampleOf(contents, {
    offset,
    isRequired: (content) =>
      formerFailures.includes(idOf(content)) || hasChangedSinceRelease(`${kind}/${idOf(content)}`),
  });
}

/** Each of these has its own code for drawing. */
export const picturePartsOf = (lesson: Lesson): readonly string[] =>
  slidesOf(lesson).flatMap(({ focus, figure, comparison, question }) =>
    [
      ...focus.views,
      ...(focus.fields ?? []),
      focus.argument && 'argument',
      comparison && 'comparison',
      figure,
      question && `${question.prompt.kind} question`,
    ].filter((part) => typeof part === 'string'),
  );

export const sweptLessons = (sample: Sample = {}): readonly Lesson[] =>
  sweep('lesson', LESSONS, ({ id }) => id, sample);

/** Adds lessons until each kind of view, field and question occurs, so that a change to its drawing is seen. */
export function sweptLessonsWithEveryPart(sample: Sample = {}): readonly Lesson[] {
  const swept = sweptLessons(sample);
  const seenParts = new Set(swept.flatMap(picturePartsOf));
  return LESSONS.filter((lesson) => {
    const newParts = picturePartsOf(lesson).filter((part) => !seenParts.has(part));
    for (const part of newParts) seenParts.add(part);
    return newParts.length > 0 || swept.includes(lesson);
  });
}

export const sweptScenarios = (sample: Sample = {}): readonly LibraryScenario[] =>
  sweep('scenario', SCENARIO_LIBRARY, ({ name }) => name, sample);

/** A search has the same result as at the last release, unless Raft or the model checker has changed. */
export const sweptSearches = <Search>(searches: readonly Search[], offset = 0): readonly Search[] =>
  sampleOf(searches, { offset, isRequired: () => hasChangedSinceRelease('searches') });
