import { currentLessonStep } from '../../components/question/lesson-selectors.ts';
import type { State } from '../../store/index.ts';

/**
 * Whether the current lesson step has a question. This holds in all phases of the step, so that the layout doesn't
 * shift between them.
 */
export const selectShowsQuestion = ({ lesson }: State): boolean =>
  lesson !== null && currentLessonStep(lesson).question !== undefined;
