import { currentLessonStep } from '../../components/question/lesson-selectors.ts';
import type { State } from '../../store/index.ts';

/** There is a question before the class, the way to it, or what came of it: the pictures keep their places all the while. */
export const selectShowsQuestion = ({ lesson }: State): boolean =>
  lesson !== null && currentLessonStep(lesson).question !== undefined;
