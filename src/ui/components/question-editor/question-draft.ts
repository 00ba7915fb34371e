/** The contents of the form for the instructor's own question, and its conversion to and from a question. */
import {
  type AnswerOption,
  correctExplanation,
  type MultipleChoiceQuestion,
} from '../../../formats/multiple-choice.ts';
import type { ScenarioAnswer } from '../../../formats/scenario/types.ts';
import { questionEditorText } from './text.ts';

/** An answer's `text`, whether it is `right`, and its explanation (`because`). */
export type EditedOption = ScenarioAnswer & Pick<AnswerOption, 'detail'>;

export interface EditedQuestion {
  readonly text: string;
  readonly answers: readonly EditedOption[];
}

export interface QuestionDraft {
  readonly text: string;
  /** Options without text are left out of the question. */
  readonly options: readonly EditedOption[];
  readonly explanation: string;
  /** A link to the point of a run that illustrates the question, or '' for no picture. */
  readonly picture: string;
}

export const EMPTY_OPTION: EditedOption = { text: '', right: false, because: '' };

export const EMPTY_QUESTION_DRAFT: QuestionDraft = {
  text: '',
  options: [EMPTY_OPTION, EMPTY_OPTION, EMPTY_OPTION],
  explanation: '',
  picture: '',
};

export const draftOf = (question: MultipleChoiceQuestion, picture = ''): QuestionDraft => ({
  text: question.text,
  options: question.answers.map((answer) => ({ ...EMPTY_OPTION, ...answer, ...(answer.right && { because: '' }) })),
  explanation: correctExplanation(question),
  picture,
});

export function questionOf(draft: QuestionDraft): EditedQuestion | { readonly problem: string } {
  const text = draft.text.trim();
  const answers = draft.options
    .map((option) => ({
      ...option,
      text: option.text.trim(),
      because: option.right ? draft.explanation.trim() : option.because,
    }))
    .filter((answer) => answer.text !== '');
  if (text === '') return { problem: questionEditorText.noQuestion };
  if (answers.length < 2) return { problem: questionEditorText.tooFewOptions };
  if (!answers.some(({ right }) => right)) return { problem: questionEditorText.noCorrectOption };
  return { text, answers };
}
