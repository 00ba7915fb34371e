/** Lessons in a whole store on a hand-driven clock. */
import { vi } from 'vitest';
import { type Lesson, LESSONS, type LessonQuestion, type LessonPosition } from '../../../content/lessons/index.ts';
import { type TestStore, startTestStore } from './test-store.ts';

export const until = (holds: () => void) => vi.waitFor(holds, { timeout: 20_000 });

/** One with several questions, in one run. */
export const LESSON: Lesson = LESSONS.find(({ id }) => id === 'one-leader-per-term')!;
export const LESSON_ID = LESSON.id;
export const questionAt = (step: string): LessonQuestion => LESSON.steps.find(({ id }) => id === step)!.question!;

export const currentLessonPosition = ({ state }: TestStore): LessonPosition => state().lesson!.position;
export const stepOf = (scene: TestStore): string => LESSON.steps[currentLessonPosition(scene).step]!.id;

/** Pictures pass until the lesson stands in one of these phases. */
export async function advanceToPhase(scene: TestStore, ...phases: readonly string[]): Promise<void> {
  for (let wall = 0; wall < 120_000; wall += 50) {
    if (phases.includes(scene.state().lesson?.position.phase ?? 'closed')) return;
    await scene.environment.picture(50);
    // What is loaded late comes by itself.
    await new Promise((resolve) => setTimeout(resolve, 0));
  }
  throw new Error(`It stands in ${JSON.stringify(scene.state().lesson?.position)}, not in ${phases.join(' or ')}.`);
}

export async function openTestLesson(step = '', prepare?: Parameters<typeof startTestStore>[0]): Promise<TestStore> {
  const scene = await startTestStore(prepare);
  await scene.actions.openLesson(LESSON_ID, step);
  await advanceToPhase(scene, 'reading', 'asking');
  return scene;
}
