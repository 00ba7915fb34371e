import type { MultipleChoiceQuestion } from '../../formats/multiple-choice.ts';
import type { ClaimId } from '../../model-checker/claims/index.ts';
import type { LessonRunSource, RunMarker } from '../lessons/types.ts';

/** One fact that the quiz asks about, in several variants so that a review doesn't repeat the same question. */
export interface QuizItem {
  /** Such as "q07". It is stored with the reader's answers. */
  readonly id: string;
  readonly variants: readonly [MultipleChoiceQuestion, MultipleChoiceQuestion, ...MultipleChoiceQuestion[]];
  /** Most people get a hard item wrong, so it takes three correct answers to finish instead of two. */
  readonly isHard?: true;
  /** The moment of a run that proves the answer. */
  readonly proof: { readonly run: LessonRunSource; readonly marker: RunMarker };
  /** The model checker claims that back the item's general statements. */
  readonly modelCheckerClaims?: readonly ClaimId[];
}
