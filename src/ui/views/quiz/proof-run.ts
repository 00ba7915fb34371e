/** The run that proves an answer, with what to look at there, and the way back to the question. */
import { PROOF_CAPTIONS } from '../../../content/quiz/proof-captions.ts';
import { actions, type DueQuizItem, useStore } from '../../store/index.ts';
import type { QuizPosition } from './sections.ts';
import { quizText } from './text.ts';

/** A question that was asked, and the option that was locked in; -1 before. */
export interface QuizVisit extends QuizPosition {
  readonly given: number;
}

/** What the reader has before him. */
export interface QuizViewState {
  /** As it was when the page was opened: an answer does not take its question away. */
  readonly due: readonly DueQuizItem[];
  /** One after the other; the last one stands. None: all questions are there to choose from. */
  readonly visits: readonly QuizVisit[];
}

let left: QuizViewState | null = null;

export async function openProofRun({ item }: DueQuizItem, standing: QuizViewState): Promise<void> {
  await actions.openQuizProof(item.id);
  // Where it cannot be opened the page stays, and the reason is said.
  if (useStore.getState().page !== 'run') return;
  actions.setPhoneView('stage');
  actions.setPanelTab('why');
  const run = () => {
    left = standing;
    actions.setPage('quiz');
  };
  actions.showNotice(PROOF_CAPTIONS[item.id]!, { label: quizText.wayBack, run });
}

/** For whoever comes back from such a run, once. */
export function takeSavedQuizView(): QuizViewState | null {
  const standing = left;
  left = null;
  return standing;
}

/** Whoever is at the questions has found the way back. */
export function dismissReturnNotice(): void {
  const { notices } = useStore.getState();
  for (const { id, button } of notices) if (button?.label === quizText.wayBack) actions.dismissNotice(id);
}
