/** Opens the example run that demonstrates a quiz answer, with a caption and a button that returns to the question. */
import { PROOF_CAPTIONS } from '../../../content/quiz/proof-captions.ts';
import { actions, type DueQuizItem, useStore } from '../../store/index.ts';
import type { QuizPosition } from './sections.ts';
import { quizText } from './text.ts';

/** A question that the user has visited. `submittedOption` is -1 before submission. */
export interface QuizVisit extends QuizPosition {
  readonly submittedOption: number;
}

/** The state of the quiz page, which is saved while an example run is shown. */
export interface QuizViewState {
  /**
   * The questions that were due when the page opened. The list is fixed, so that answering a question doesn't remove
   * it.
   */
  readonly dueQuestions: readonly DueQuizItem[];
  /** The visited questions in order, ending with the current one. Empty for the overview of all questions. */
  readonly visits: readonly QuizVisit[];
}

let savedView: QuizViewState | null = null;

export async function openExampleRun({ item }: DueQuizItem, view: QuizViewState): Promise<void> {
  await actions.openQuizExampleRun(item.id);
  // If the run failed to open, the quiz stays open and the action has already reported the error.
  if (useStore.getState().page !== 'run') return;
  savedView = view;
  actions.openPanel('details');
  const run = () => actions.setPage('quiz', view.visits.at(-1)?.sectionId);
  actions.showNotice(PROOF_CAPTIONS[item.id]!, { label: quizText.backToQuiz, run });
}

/** Returns the view that was saved for returning from an example run, or null. */
export const getSavedQuizView = (): QuizViewState | null => savedView;

/** Clears the saved view and the notice that leads back to it, once the quiz is open again. */
export function forgetExampleRun(): void {
  savedView = null;
  const { notices } = useStore.getState();
  for (const { id, button } of notices) if (button?.label === quizText.backToQuiz) actions.dismissNotice(id);
}
