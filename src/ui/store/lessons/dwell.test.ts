/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { type Lesson } from '#content/lessons/index.ts';
import { correctAnswerTo } from '#content/lessons/testing/answers.ts';
import { sweptLessons } from '#dev/testing/release/swept-content.ts';
import type { RpcReplyMessage } from '#workers/rpc/types.ts';
import type { SimulationReply } from '#workers/simulation/protocol.ts';
import { importsSettled } from '#ui/testing/module-registry.ts';
import { DWELL_MARKS } from '../playback/dwell.ts';
import { isFrame } from '../run/connection.ts';
import { type TestStore, startTestStore } from '../testing/test-store.ts';

// Plays every lesson, and checks that each important event stays on screen long enough to be seen.

interface ShownEvent {
  readonly at: number;
  readonly marks: number;
}
/** The playback from one button press until the lesson waits for the user again. */
interface Segment {
  readonly name: string;
  readonly lastEventRevealsAnswer: boolean;
  readonly from: number;
  readonly to: number;
  readonly shownEvents: readonly ShownEvent[];
}

const FRAME_MS = 50;
const WAITING_PHASES = new Set(['reading', 'asking', 'explaining', 'doingTask', 'ended']);

async function playLesson(lesson: Lesson, reducedMotion: boolean): Promise<readonly Segment[]> {
  const testStore = await startTestStore((environment) => (environment.reducedMotion = reducedMotion));
  const { actions, state, environment } = testStore;
  await actions.openLesson(lesson.id);
  let shownEvents: ShownEvent[] = [];
  let eventCount = Infinity;
  environment.worker.addEventListener(
    'message',
    ({ data }: { readonly data: RpcReplyMessage<SimulationReply<unknown>> }) => {
      const frame = data.reply.value;
      if (!isFrame(frame)) return;
      if (state().playing && frame.events > eventCount)
        shownEvents.push({ at: environment.now, marks: frame.stoppedOnMarks });
      ({ events: eventCount } = frame);
    },
  );
  const segments: Segment[] = [];
  await playUntilWaiting(testStore);
  for (;;) {
    const { step, phase } = state().lesson!.position;
    if (phase === 'ended') return segments;
    shownEvents = [];
    const startTime = environment.now;
    if (phase === 'asking') {
      await actions.draftAnswer(correctAnswerTo(lesson.steps[step]!.question!.prompt));
      await actions.submitAnswer();
    } else if (phase === 'doingTask') await actions.skipTask();
    else await actions.continueLesson();
    await playUntilWaiting(testStore);
    const name = `${lesson.id}/${lesson.steps[step]!.id}`;
    if (shownEvents.length > 0)
      segments.push({
        name,
        lastEventRevealsAnswer: phase === 'asking',
        from: startTime,
        to: environment.now,
        shownEvents,
      });
  }
}

async function playUntilWaiting({ state, environment }: TestStore): Promise<void> {
  for (let frames = 0; frames < 2000; frames++) {
    if (WAITING_PHASES.has(state().lesson?.position.phase ?? '')) return;
    await environment.nextFrame(FRAME_MS);
    if (frames % 10 === 0) await importsSettled();
  }
  throw new Error(`The lesson is stuck at ${JSON.stringify(state().lesson?.position)}.`);
}

/**
 * Returns how long each important event was on screen: the first two of each kind, and the one that decides a question.
 * An event's kind is a set of bit flags, and `DWELL_MARKS` masks the important ones.
 */
function dwellTimesOf({ shownEvents, to, lastEventRevealsAnswer }: Segment): readonly number[] {
  const countByKind = new Map<number, number>();
  return shownEvents.flatMap(({ at, marks: eventFlags }, i) => {
    const kind = eventFlags & DWELL_MARKS;
    countByKind.set(kind, (countByKind.get(kind) ?? 0) + 1);
    const isNew = kind !== 0 && countByKind.get(kind)! <= 2;
    return isNew || (lastEventRevealsAnswer && i === shownEvents.length - 1)
      ? [(shownEvents[i + 1]?.at ?? to) - at]
      : [];
  });
}

describe.each([false, true])('reduced motion: %s', (reducedMotion) => {
  // With reduced motion all lessons are paced alike, so a sample is enough.
  const lessons = sweptLessons({ offset: 4 }).filter((_, i) => !reducedMotion || i % 4 === 0);
  test.each(lessons.map((lesson) => [lesson.id, lesson] as const))(
    '%s shows each important event long enough',
    async (_, lesson) => {
      const segments = await playLesson(lesson, reducedMotion);
      expect(segments.some(({ lastEventRevealsAnswer }) => lastEventRevealsAnswer)).toBe(
        lesson.steps.some(({ question }) => question),
      );
      for (const segment of segments) {
        expect(
          segment.shownEvents[0]!.at - segment.from,
          `${segment.name} starts too soon after the button press`,
        ).toBeGreaterThanOrEqual(450);
        for (const dwellTime of dwellTimesOf(segment)) expect(dwellTime, segment.name).toBeGreaterThanOrEqual(900);
        expect(segment.to - segment.from, `${segment.name} takes too long`).toBeLessThan(30_000);
      }
    },
  );
});
