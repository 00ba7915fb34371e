import { useId, useState } from 'react';
import { addItems } from '../../../../formats/plan/editing.ts';
import { PLAN_LIMITS } from '../../../../formats/plan/schema.ts';
import type { OwnQuestionItem } from '../../../../formats/plan/types.ts';
import type { ScenarioAnswer } from '../../../../formats/scenario/types.ts';
import { questionText } from '../../../components/question/text.ts';
import { Button, Dialog, icons } from '../../../kit/controls/index.ts';
import { markInitialFocus } from '../../../kit/focus/initial-focus.ts';
import { deepEqual } from '../../../store/deep-equal.ts';
import { actions } from '../../../store/index.ts';
import { planActions } from '../../../store/plans/index.ts';
import { ConfirmDialog } from '../ConfirmDialog.tsx';
import { updateItem } from './items.ts';
import { draftOf, EMPTY_DRAFT, EMPTY_OPTION, itemOf, type QuestionDraft } from './question-draft.ts';
import { planText } from './text.ts';
import styles from './QuestionDialog.module.css';

/** Either a question of the open plan, or the start of a new question's text. */
export type QuestionTarget = { readonly item: OwnQuestionItem } | { readonly text: string };

/** A new question outlasts its dialog, so that the user can set up its picture in the Playground and come back. */
let unfinishedDraft = EMPTY_DRAFT;
const keepDraft = (draft: QuestionDraft): void => void (unfinishedDraft = draft);

/** The form for the instructor's own multiple-choice question. */
export function QuestionDialog({ target, onClose }: { readonly target: QuestionTarget; readonly onClose: () => void }) {
  const id = useId();
  const isNew = 'text' in target;
  const [draft, setDraft] = useState(() =>
    isNew ? (target.text === '' ? unfinishedDraft : { ...EMPTY_DRAFT, text: target.text }) : draftOf(target.item),
  );
  const [problem, setProblem] = useState('');
  const [isSaving, setIsSaving] = useState(false);
  const [isDiscarding, setIsDiscarding] = useState(false);

  const change = (changes: Partial<QuestionDraft>) => {
    setDraft({ ...draft, ...changes });
    setProblem('');
    if (isNew) keepDraft({ ...draft, ...changes });
  };
  const changeOption = (i: number, changes: Partial<ScenarioAnswer>) =>
    change({ options: draft.options.with(i, { ...draft.options[i]!, ...changes }) });

  async function save(): Promise<void> {
    setIsSaving(true);
    const item = await itemOf(draft);
    setIsSaving(false);
    if ('problem' in item) return setProblem(item.problem);
    const rejection = isNew ? planActions.edit((plan) => addItems(plan, [item])) : updateItem(target.item, item);
    if (rejection !== '') return setProblem(rejection);
    if (isNew) keepDraft(EMPTY_DRAFT);
    onClose();
  }

  const close = () => (isNew || deepEqual(draft, draftOf(target.item)) ? onClose() : setIsDiscarding(true));

  // The confirmation replaces the form's dialog, because Escape has already closed that one.
  if (isDiscarding)
    return (
      <ConfirmDialog
        action={planText.discard}
        question={planText.confirmDiscard}
        onConfirm={onClose}
        onClose={() => setIsDiscarding(false)}
      />
    );
  return (
    <Dialog title={isNew ? planText.newQuestion : planText.editQuestion} closeLabel={planText.close} onClose={close}>
      <form
        className={styles.form}
        onSubmit={(event) => {
          event.preventDefault();
          if (!isSaving) void save();
        }}
      >
        <label htmlFor={`${id}-text`}>{planText.question}</label>
        <textarea
          id={`${id}-text`}
          ref={markInitialFocus}
          rows={2}
          maxLength={PLAN_LIMITS.question}
          value={draft.text}
          onChange={({ currentTarget }) => change({ text: currentTarget.value })}
        />
        {draft.options.map(({ text, right }, i) => {
          const letter = questionText.optionLetter(i);
          return (
            <div key={i} className={styles.line}>
              <b aria-hidden="true">{letter}</b>
              <input
                // An option that is added gets the focus. When the dialog opens, the question takes it.
                autoFocus={i >= EMPTY_DRAFT.options.length}
                aria-label={planText.option(letter)}
                maxLength={PLAN_LIMITS.answer}
                value={text}
                onChange={({ currentTarget }) => changeOption(i, { text: currentTarget.value })}
              />
              <label>
                <input
                  type="checkbox"
                  aria-label={planText.optionIsCorrect(letter)}
                  checked={right}
                  onChange={() => changeOption(i, { right: !right })}
                />
                {planText.correct}
              </label>
            </div>
          );
        })}
        {draft.options.length < PLAN_LIMITS.answerCount && (
          <Button variant="quiet" onClick={() => change({ options: [...draft.options, EMPTY_OPTION] })}>
            <icons.Plus />
            {planText.addOption}
          </Button>
        )}
        <label htmlFor={`${id}-explanation`}>{planText.explanation}</label>
        <textarea
          id={`${id}-explanation`}
          rows={2}
          maxLength={PLAN_LIMITS.explanation}
          value={draft.explanation}
          onChange={({ currentTarget }) => change({ explanation: currentTarget.value })}
        />
        <label htmlFor={`${id}-picture`}>{planText.picture}</label>
        <div className={styles.line}>
          <input
            id={`${id}-picture`}
            spellCheck={false}
            autoComplete="off"
            value={draft.picture}
            onChange={({ currentTarget }) => change({ picture: currentTarget.value })}
          />
          <Button
            onClick={() => void actions.fetchLink('moment').then((link) => link && change({ picture: link.hash }))}
          >
            {planText.useCurrentRun}
          </Button>
        </div>
        <div className={styles.submit}>
          <p role="alert">{problem}</p>
          <Button variant="primary" type="submit">
            {isNew ? planText.addQuestion : planText.saveQuestion}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
