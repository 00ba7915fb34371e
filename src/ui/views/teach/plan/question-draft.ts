/** The contents of the form for the instructor's own question, and its conversion to and from a plan's item. */
import { findLinkedMoment } from '../../../../content/plans/linked-moment.ts';
import { toItemLink } from '../../../../content/plans/links.ts';
import { correctExplanation } from '../../../../formats/multiple-choice.ts';
import type { OwnQuestionItem } from '../../../../formats/plan/types.ts';
import type { ScenarioAnswer } from '../../../../formats/scenario/types.ts';
import { actions } from '../../../store/index.ts';
import { planText } from './text.ts';

export interface QuestionDraft {
  readonly text: string;
  /** Options without text are left out of the question. */
  readonly options: readonly ScenarioAnswer[];
  readonly explanation: string;
  /** A link, or '' for no picture. */
  readonly picture: string;
}

export const EMPTY_OPTION: ScenarioAnswer = { text: '', right: false, because: '' };

export const EMPTY_DRAFT: QuestionDraft = {
  text: '',
  options: [EMPTY_OPTION, EMPTY_OPTION, EMPTY_OPTION],
  explanation: '',
  picture: '',
};

export const draftOf = (item: OwnQuestionItem): QuestionDraft => ({
  text: item.text,
  options: item.answers.map((answer) => (answer.right ? { ...answer, because: '' } : answer)),
  explanation: correctExplanation(item),
  picture: item.picture ?? '',
});

export async function itemOf(draft: QuestionDraft): Promise<OwnQuestionItem | { readonly problem: string }> {
  const text = draft.text.trim();
  const answers = draft.options
    .map(({ text, right, because }) => ({
      text: text.trim(),
      right,
      because: right ? draft.explanation.trim() : because,
    }))
    .filter((answer) => answer.text !== '');
  if (text === '') return { problem: planText.noQuestion };
  if (answers.length < 2) return { problem: planText.fewOptions };
  if (!answers.some(({ right }) => right)) return { problem: planText.noCorrectOption };
  if (draft.picture.trim() === '') return { kind: 'question', text, answers };
  const picture = toItemLink(draft.picture);
  const moment = await findLinkedMoment(picture, actions.fetchPlayedScenario);
  return 'problem' in moment
    ? { problem: planText.badPicture(moment.problem) }
    : { kind: 'question', text, answers, picture };
}
