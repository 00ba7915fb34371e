/** All lessons, and the tour of the controls. To open one lesson, the page uses `loader.ts` instead. */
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
