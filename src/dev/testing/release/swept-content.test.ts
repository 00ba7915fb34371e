import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { LESSONS } from '#content/lessons/index.ts';
import { SCENARIO_LIBRARY } from '#content/scenarios/index.ts';
import { version } from '../../../../package.json';
import { IS_FULL_RUN } from '../cases.ts';
import { CURRENT_DIGESTS, digestOfLesson, hasChangedSinceRelease } from './digests.ts';
import released from './released-digests.json' with { type: 'json' };
import {
  picturePartsOf,
  sweptLessons,
  sweptLessonsWithEveryPart,
  sweptScenarios,
  sweptSearches,
} from './swept-content.ts';

test('the recorded digests are those of the current version, so a release must record its own with -u', async () => {
  const record = released.version === version ? released : { version, digests: CURRENT_DIGESTS };
  await expect(`${JSON.stringify(record, null, 2)}\n`).toMatchFileSnapshot('released-digests.json');
});

test('a lesson changes with its steps, and with a scenario that it plays', () => {
  const lesson = LESSONS.find(({ runs }) => Object.values(runs).some((run) => 'scenario' in run))!;
  const { scenario: name } = Object.values(lesson.runs).find((run) => 'scenario' in run)!;
  const digest = digestOfLesson(lesson);
  expect(digestOfLesson({ ...lesson })).toBe(digest);
  expect(digestOfLesson({ ...lesson, steps: lesson.steps.slice(1) })).not.toBe(digest);

  const scenario = SCENARIO_LIBRARY.find((each) => each.name === name)!;
  const { text } = scenario;
  onTestFinished(() => void Object.assign(scenario, { text }));
  Object.assign(scenario, { text: `${text}\n` });
  expect(digestOfLesson(lesson)).not.toBe(digest);
});

test('a misspelled id is an error', () => {
  expect(() => hasChangedSinceRelease('lesson/figure-88')).toThrow('figure-88 is not a lesson');
  expect(() => sweptLessons({ formerFailures: ['figure-88'] })).toThrow('figure-88');
  expect(() => sweptScenarios({ formerFailures: ['figure-88'] })).toThrow('figure-88');
});

describe.skipIf(IS_FULL_RUN)('a sweep', () => {
  let releasedDigests: Record<string, string | undefined>;
  beforeEach(() => {
    const { digests } = released;
    Object.assign(released, { digests: (releasedDigests = { ...CURRENT_DIGESTS }) });
    return () => void Object.assign(released, { digests });
  });

  test('visits every fifth lesson, and the former failures', () => {
    expect(sweptLessons()).toEqual(LESSONS.filter((_, i) => i % 5 === 0));
    expect(sweptLessons({ formerFailures: [LESSONS[3]!.id] }).slice(0, 3)).toEqual([0, 3, 5].map((i) => LESSONS[i]));
  });

  test.each([
    ['has changed', 'another digest'],
    ['is new', undefined],
  ])('also visits a lesson or a scenario that %s', (_, digest) => {
    releasedDigests[`lesson/${LESSONS[2]!.id}`] = releasedDigests[`scenario/${SCENARIO_LIBRARY[4]!.name}`] = digest;
    expect(sweptLessons().slice(0, 3)).toEqual([0, 2, 5].map((i) => LESSONS[i]));
    expect(sweptScenarios().slice(0, 3)).toEqual([0, 4, 5].map((i) => SCENARIO_LIBRARY[i]));
  });

  test('of layouts visits each kind of picture, such as the safety argument, but not each lesson', () => {
    const partsIn = (lessons: typeof LESSONS) => new Set(lessons.flatMap(picturePartsOf));
    const swept = sweptLessonsWithEveryPart();
    expect(partsIn(swept)).toContain('argument');
    expect(partsIn(swept)).toEqual(partsIn(LESSONS));
    expect(swept).toEqual(expect.arrayContaining([...sweptLessons()]));
    expect(swept.length).toBeLessThan(LESSONS.length / 2);
  });

  test('runs every search once Raft or the model checker has changed', () => {
    expect(sweptSearches([1, 2, 3])).toEqual([1]);
    releasedDigests['searches'] = 'another digest';
    expect(sweptSearches([1, 2, 3])).toEqual([1, 2, 3]);
  });
});
