/** The lessons, and the reducer that takes a student through one. The tour is a short introduction to the controls. */
import { arrangeLessonOptions } from './option-order.ts';
import { SYLLABUS_TOPICS } from './topics.ts';
import { createLessonPlans } from './plans.ts';
import { availability } from './syllabus/availability/index.ts';
import { clients } from './syllabus/clients/index.ts';
import { elections } from './syllabus/elections/index.ts';
import { firstSteps, tour } from './syllabus/first-steps/index.ts';
import { persistenceAndClusterSize } from './syllabus/persistence/index.ts';
import { membership } from './syllabus/membership/index.ts';
import { partitions } from './syllabus/partitions/index.ts';
import { replication } from './syllabus/replication/index.ts';
import { safety } from './syllabus/safety/index.ts';
import { snapshots } from './syllabus/snapshots/index.ts';
import type { Lesson } from './types.ts';

export type * from './types.ts';
export {
  startLesson,
  reduceLesson,
  type LessonEvent,
  type LessonPhase,
  type PlaybackTarget,
  type LessonPosition,
  playbackTargetFor,
} from './player.ts';
export { markerOfStep, runNameOfStep } from './player.ts';
export { isCompleteAnswer, normalizeLogAnswer, gradeAnswer } from './grading.ts';
export { lessonFromScenario } from './from-scenario.ts';
export { stepMarker } from './step-marker.ts';
export { type NextLesson, findNextLesson } from './next-lesson.ts';
export { SYLLABUS_TOPICS, tour };

/** All lessons, in teaching order. */
export const LESSONS: readonly Lesson[] = [
  ...firstSteps,
  ...elections,
  ...replication,
  ...safety,
  ...partitions,
  ...persistenceAndClusterSize,
  ...membership,
  ...snapshots,
  ...clients,
  ...availability,
].map(arrangeLessonOptions);

export const LESSON_PLANS = createLessonPlans(LESSONS);

/** Also finds the tour, which is not in `LESSONS`. */
export const findLesson = (id: string): Lesson | undefined => [...LESSONS, tour].find((lesson) => lesson.id === id);
