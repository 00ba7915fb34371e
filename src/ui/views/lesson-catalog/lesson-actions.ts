/** Actions that open a lesson. The catalog closes once the lesson's run has loaded. */
import type { Lesson } from '../../../content/lessons/types.ts';
import { actions } from '../../store/index.ts';

/**
 * Opens a lesson where the user left off (the empty step id), or at its start. `plan` is the lesson plan to follow from
 * now on.
 */
export const startOrResumeLesson = (id: string, plan?: string): void => void actions.openLesson(id, '', plan);

export const restartLesson = ({ id, steps }: Lesson, plan?: string): void =>
  void actions.openLesson(id, steps[0]?.id, plan);

/** Presents a lesson from its first step, regardless of the teacher's own progress. */
export async function presentLesson({ id, steps }: Lesson, plan?: string): Promise<void> {
  await actions.openLesson(id, steps[0]?.id, plan);
  actions.startPresentation();
}
