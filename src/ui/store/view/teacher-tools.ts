import type { ViewState } from './state.ts';

/** Whether to offer polls, assignments and the Moodle export outside the Teach page. They would distract a student. */
export const selectShowsTeacherTools = ({ hasVisitedTeach, presenting }: ViewState): boolean =>
  hasVisitedTeach || presenting;
