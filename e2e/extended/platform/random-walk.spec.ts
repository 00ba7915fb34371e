import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright/test';
import { FIRST_SEED, IS_FULL_RUN, scaledCaseCount } from '#dev/testing/cases.ts';
import { POSITION_KEY } from '#ui/store/presentation/saved-position.ts';
import { RandomWalk } from '../../support/random-walk/walk.ts';
import { test } from '../../support/test.ts';

const ACTIONS_PER_WALK = IS_FULL_RUN ? 50 : 10;

const STORY = '#steps/servers:+A+B+C/elect+A/write/replicate+to+B/crash+A';
const PLAN = {
  raftariumPlan: 1,
  title: 'Week 3',
  items: ['split-vote', 'one-leader-per-term'].map((id) => ({ kind: 'lesson', id })),
};

const RELEASE_SAMPLE = join(import.meta.dirname, '../../../src/ui/app/testing/releases/1.1.0.json');
const [TASK_ASSIGNMENT, COURSE_ASSIGNMENT] = readFileSync(RELEASE_SAMPLE, 'utf8').match(/#assignment\/1[\w-]+/g)!;

type Start = (walk: RandomWalk, page: Page) => Promise<void>;

const at =
  (address: string, ...keys: string[]): Start =>
  async (walk) => {
    await walk.open(address);
    for (const key of keys) await walk.press(key);
  };

/** The keys change the run, which the rest of the walk must keep. */
const afterWork =
  (address: string, keys: readonly string[], nextHash: string): Start =>
  async (walk, page) => {
    await at(address, ...keys)(walk, page);
    await walk.follow(nextHash);
  };

/** Only a button starts a plan, so this stores the place to which a reload returns. */
const presentPlan: Start = async (walk, page) => {
  await walk.open('#teach');
  const slide = { lessonId: 'split-vote', step: 0, plan: { json: PLAN, item: 0 }, isPlanOutlineOpen: true };
  await page.evaluate(([key, value]) => sessionStorage.setItem(key, value), [
    POSITION_KEY,
    JSON.stringify({ slide }),
  ] as const);
  walk.steps.push(`Present the plan ${JSON.stringify(PLAN)}`);
  await walk.reload();
};

const STARTS: Readonly<Record<string, Start>> = {
  'a first visit': at(''),
  Live: at('#cluster?seed=1'),
  'Step by step': at(STORY),
  'the reader': at('#figure-8'),
  'a lesson': at('#lesson/normal-election'),
  'a lesson’s task': at('#lesson/one-leader-per-term/s3-is-asked-twice'),
  'Break it': at('#break-it/1'),
  'the quiz': at('#quiz/persistence'),
  'an assigned task': at(TASK_ASSIGNMENT),
  'an assigned course': at(COURSE_ASSIGNMENT!),
  'an embedded story': at('?embed#figure-8'),
  'an embedded cluster': at('?embed#cluster?seed=2&servers=3'),
  Teach: at('#teach'),
  'a presented plan': presentPlan,
  'a presented lesson': at('#lesson/commit-index/late-message', 'F'),
  'a presented cluster': at('#cluster?seed=3', 'F'),
  'a lesson after a live run': afterWork('#cluster?seed=77', ['Space', '1', 'c'], '#lesson/split-vote'),
  'a story after a paused run': afterWork('#cluster?seed=78', ['2', 'c'], '#split-vote'),
  'Teach after a live run': afterWork('#cluster?seed=79', ['3', 'c', 'Space'], '#teach'),
};

test.use({ acceptDownloads: false });

for (let seed = FIRST_SEED; seed < FIRST_SEED + scaledCaseCount(1); seed++)
  for (const [i, [name, start]] of Object.entries(STARTS).entries())
    test(`a random walk from ${name} finds no fault, with seed ${seed}`, async ({ page, pageErrors }) => {
      test.setTimeout(10 * 60_000);
      const walk = new RandomWalk(page, 1000 * seed + i, pageErrors);
      try {
        await start(walk, page);
        for (let count = 0; count < ACTIONS_PER_WALK; count++) await walk.takeRandomStep();
      } catch (error) {
        const steps = walk.steps.map((step, position) => `${position + 1}. ${step}`);
        const command = `RAFTARIUM_SEED=${seed} npx playwright test -c e2e random-walk -g "from ${name} finds"`;
        throw new Error([(error as Error).message, ...steps, `To repeat the walk: ${command}`].join('\n'), {
          cause: error,
        });
      }
    });
