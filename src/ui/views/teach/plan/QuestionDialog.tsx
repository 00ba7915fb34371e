import { findQuestionPicture } from '#content/plans/linked-moment.ts';
import { toItemLink } from '#content/plans/links.ts';
import { addItems } from '#formats/plan/editing.ts';
import type { OwnQuestionItem } from '#formats/plan/types.ts';
import {
  draftOf,
  type EditedQuestion,
  EMPTY_QUESTION_DRAFT,
  type QuestionDraft,
} from '#ui/components/question-editor/question-draft.ts';
import { QuestionEditor } from '#ui/components/question-editor/QuestionEditor.tsx';
import { actions } from '#ui/store/index.ts';
import { planActions } from '#ui/store/plans/index.ts';
import { updateItem } from './items.ts';
import { planText } from './text.ts';

/** What the dialog edits: a question of the open lesson plan, or a new question whose text is prefilled with `text`. */
export type QuestionTarget = { readonly item: OwnQuestionItem } | { readonly text: string };

/** The draft is kept when the dialog closes, so that the user can set up its picture in the Playground and return. */
let unfinishedDraft = EMPTY_QUESTION_DRAFT;
const keepDraft = (draft: QuestionDraft): void => void (unfinishedDraft = draft);

function initialDraftOf(target: QuestionTarget): QuestionDraft {
  if ('item' in target) return draftOf(target.item, target.item.picture);
  return target.text === '' ? unfinishedDraft : { ...EMPTY_QUESTION_DRAFT, text: target.text };
}

/** Adds the instructor's own question to the open plan, or changes one. */
export function QuestionDialog({ target, onClose }: { readonly target: QuestionTarget; readonly onClose: () => void }) {
  /** `pictureLink` links to the point in a run that illustrates the question. Returns an error message, or ''. */
  async function save(question: EditedQuestion, pictureLink: string): Promise<string> {
    const picture = pictureLink === '' ? null : toItemLink(pictureLink);
    if (picture !== null) {
      const moment = await findQuestionPicture(picture, actions.simulateScenarioWithoutOpening);
      if ('problem' in moment) return planText.badPicture(moment.problem);
    }
    const item: OwnQuestionItem = { kind: 'question', ...question, ...(picture !== null && { picture }) };
    return 'item' in target ? updateItem(target.item, item) : planActions.edit((plan) => addItems(plan, [item]));
  }
  return (
    <QuestionEditor
      initialDraft={initialDraftOf(target)}
      newQuestion={'item' in target ? null : { addLabel: planText.addQuestion, keepDraft }}
      explanationLabel={planText.explanation}
      hasPictureField
      onSave={save}
      onClose={onClose}
    />
  );
}
