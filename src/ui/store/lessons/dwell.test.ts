/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { type Lesson, LESSONS } from '../../../content/lessons/index.ts';
import { rightAnswer, rightObservation } from '../../../content/lessons/testing/answers.ts';
import type { RpcReplyMessage } from '../../../workers/rpc/types.ts';
import type { SimulationReply } from '../../../workers/simulation/protocol.ts';
import { DWELL_MARKS } from '../playback/dwell.ts';
import { isFrame } from '../run/connection.ts';
import { type TestStore, startTestStore } from '../testing/test-store.ts';

// Nobody sees what lasts a tenth of a second: every lesson is gone through, and what matters in it has its time.

interface Seen {
  readonly at: number;
  readonly marks: number;
}
/** From one press of a button to where the lesson speaks again. */
interface Way {
  readonly name: string;
  readonly decides: boolean;
  readonly from: number;
  readonly to: number;
  readonly seen: readonly Seen[];
}

const PICTURE = 50;
const WAITS = new Set(['reading', 'asking', 'observing', 'explaining', 'doing', 'ended']);

async function waysOf(lesson: Lesson, reducedMotion: boolean): Promise<readonly Way[]> {
  const scene = await startTestStore((environment) => (environment.reducedMotion = reducedMotion));
  const { actions, state, environment } = scene;
  await actions.openLesson(lesson.id);
  let seen: Seen[] = [];
  let events = Infinity;
  environment.worker.addEventListener(
    'message',
    ({ data }: { readonly data: RpcReplyMessage<SimulationReply<unknown>> }) => {
      const frame = data.reply.value;
      if (!isFrame(frame)) return;
      if (state().playing && frame.events > events) seen.push({ at: environment.now, marks: frame.stoppedOn });
      ({ events } = frame);
    },
  );
  const ways: Way[] = [];
  await comeToWords(scene);
  for (;;) {
    const { step, phase } = state().lesson!.position;
    if (phase === 'ended') return ways;
    seen = [];
    const from = environment.now;
    if (phase === 'asking') {
      await actions.draftAnswer(rightAnswer(lesson.steps[step]!.question!.prompt));
      await actions.submitAnswer();
    } else if (phase === 'observing') await actions.submitObservation(rightObservation(lesson.steps[step]!.question!));
    else if (phase === 'doing') await actions.skipTask();
    else await actions.continueLesson();
    await comeToWords(scene);
    const name = `${lesson.id}/${lesson.steps[step]!.id}`;
    if (seen.length > 0) ways.push({ name, decides: phase === 'asking', from, to: environment.now, seen });
  }
}

async function comeToWords({ state, environment }: TestStore): Promise<void> {
  for (let pictures = 0; pictures < 2000; pictures++) {
    if (WAITS.has(state().lesson?.position.phase ?? '')) return;
    await environment.picture(PICTURE);
    // What is loaded late comes by itself.
    if (pictures % 10 === 0) await new Promise((resolve) => setTimeout(resolve, 0));
  }
  throw new Error(`It stands in ${JSON.stringify(state().lesson?.position)}.`);
}

/** How long each event that matters was to be seen; of what comes again and again the first two, and the decisive one. */
function looksOf({ seen, to, decides }: Way): readonly number[] {
  const times = new Map<number, number>();
  return seen.flatMap(({ at, marks }, i) => {
    const kind = marks & DWELL_MARKS;
    times.set(kind, (times.get(kind) ?? 0) + 1);
    const isNew = kind !== 0 && times.get(kind)! <= 2;
    return isNew || (decides && i === seen.length - 1) ? [(seen[i + 1]?.at ?? to) - at] : [];
  });
}

describe.each([false, true])('reduced motion: %s', (reducedMotion) => {
  // It skims one lesson like the other.
  const some = LESSONS.filter((_, i) => !reducedMotion || i % 4 === 0);
  test.each(some.map((lesson) => [lesson.id, lesson] as const))('%s', async (_, lesson) => {
    const ways = await waysOf(lesson, reducedMotion);
    expect(ways.some(({ decides }) => decides)).toBe(true);
    for (const way of ways) {
      expect(way.seen[0]!.at - way.from, `${way.name} begins before one has looked up`).toBeGreaterThanOrEqual(450);
      for (const look of looksOf(way)) expect(look, way.name).toBeGreaterThanOrEqual(900);
      expect(way.to - way.from, `${way.name} is no longer skimmed`).toBeLessThan(30_000);
    }
  });
});
