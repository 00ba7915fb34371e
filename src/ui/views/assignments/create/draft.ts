/** The form for a new assignment. It outlives its page, so that the instructor can visit the Playground in between. */
import { create } from 'zustand';
import { EMPTY_QUIZ_DRAFT, loadQuizDraft, type QuizDraft, saveQuizDraft } from '../../../store/assignments/index.ts';
import type { Goal } from './goals.ts';

/** These fields refer to the open run, so they are not saved. */
interface AssignmentDraft extends QuizDraft {
  /** 'beginning', 'now', or the position of the run's first action that students don't get. */
  readonly start: string;
  /** Null until the instructor changes the suggested goal. */
  readonly goals: readonly Goal[] | null;
}

export const EMPTY_DRAFT: AssignmentDraft = { ...EMPTY_QUIZ_DRAFT, start: 'now', goals: null };

export const useDraft = create<AssignmentDraft>()(() => ({ ...EMPTY_DRAFT, ...loadQuizDraft() }));
useDraft.subscribe(saveQuizDraft);
