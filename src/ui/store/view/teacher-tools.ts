import type { ViewState } from './state.ts';

/** Whether to offer polls, assignments and the export for Moodle outside Teach. They would only distract a student. */
export const selectShowsTeacherTools = ({ hasVisitedTeach, presenting }: ViewState): boolean =>
  hasVisitedTeach || presenting;
