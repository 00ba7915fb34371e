/** The form for a new assignment. It outlives its page, so that the instructor can visit the Playground in between. */
import { create } from 'zustand';
import { EMPTY_QUIZ_DRAFT, loadQuizDraft, type QuizDraft, saveQuizDraft } from '../../../store/assignments/index.ts';
import type { Goal } from './goals.ts';

/** Unlike the fields of `QuizDraft`, the fields below are not saved, because they refer to the open run. */
interface AssignmentDraft extends QuizDraft {
  /** Where students start: 'beginning', 'now', or the index of the action that they start before. */
  readonly start: string;
  /** What a student's run must achieve. Null until the instructor changes the suggested goal. */
  readonly goals: readonly Goal[] | null;
}

export const EMPTY_DRAFT: AssignmentDraft = { ...EMPTY_QUIZ_DRAFT, start: 'now', goals: null };

export const useDraft = create<AssignmentDraft>()(() => ({ ...EMPTY_DRAFT, ...loadQuizDraft() }));
useDraft.subscribe(saveQuizDraft);
