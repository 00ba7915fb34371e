import { useId, useState } from 'react';
import { PLAN_LIMITS } from '../../../formats/plan/schema.ts';
import { Button, Dialog, icons } from '../../kit/controls/index.ts';
import { markInitialFocus } from '../../kit/focus/initial-focus.ts';
import { deepEqual } from '../../store/deep-equal.ts';
import { actions } from '../../store/index.ts';
import { ConfirmDialog } from '../confirm-dialog/ConfirmDialog.tsx';
import { questionText } from '../question/text.ts';
import {
  type EditedOption,
  type EditedQuestion,
  EMPTY_OPTION,
  EMPTY_QUESTION_DRAFT,
  type QuestionDraft,
  questionOf,
} from './question-draft.ts';
import styles from './QuestionEditor.module.css';
import { questionEditorText } from './text.ts';

interface Props {
  readonly initialDraft: QuestionDraft;
  /** Only for a new question. Its draft outlasts the dialog, so closing needs no confirmation. */
  readonly newQuestion: { readonly addLabel: string; readonly keepDraft: (draft: QuestionDraft) => void } | null;
  /** Says where the explanation appears. */
  readonly explanationLabel: string;
  /** Whether the instructor can enter a link to a run, which is shown as the question's picture. */
  readonly hasPictureField?: boolean;
  /** Returns '', or the reason why the question was rejected. The link is '' if the question has no picture. */
  readonly onSave: (question: EditedQuestion, pictureLink: string) => string | Promise<string>;
  readonly onClose: () => void;
}

/** The dialog in which an instructor writes a multiple-choice question, for a plan or an assignment. */
export function QuestionEditor({
  initialDraft,
  newQuestion,
  explanationLabel,
  hasPictureField = false,
  onSave,
  onClose,
}: Props) {
  const id = useId();
  const [draft, setDraft] = useState(initialDraft);
  const [problem, setProblem] = useState('');
  const [isSaving, setIsSaving] = useState(false);
  const [isConfirmingDiscard, setIsConfirmingDiscard] = useState(false);

  const change = (changes: Partial<QuestionDraft>) => {
    setDraft({ ...draft, ...changes });
    setProblem('');
    newQuestion?.keepDraft({ ...draft, ...changes });
  };
  const changeOption = (i: number, changes: Partial<EditedOption>) =>
    change({ options: draft.options.with(i, { ...draft.options[i]!, ...changes }) });

  async function save(): Promise<void> {
    const question = questionOf(draft);
    if ('problem' in question) return setProblem(question.problem);
    setIsSaving(true);
    const rejection = await onSave(question, draft.picture.trim());
    setIsSaving(false);
    if (rejection !== '') return setProblem(rejection);
    newQuestion?.keepDraft(EMPTY_QUESTION_DRAFT);
    onClose();
  }

  const close = () => (newQuestion || deepEqual(draft, initialDraft) ? onClose() : setIsConfirmingDiscard(true));

  // The confirmation replaces the form's dialog, because Escape has already closed that one.
  if (isConfirmingDiscard)
    return (
      <ConfirmDialog
        action={questionEditorText.discard}
        question={questionEditorText.confirmDiscard}
        onConfirm={onClose}
        onClose={() => setIsConfirmingDiscard(false)}
      />
    );
  return (
    <Dialog
      title={newQuestion ? questionEditorText.newQuestion : questionEditorText.editQuestion}
      closeLabel={questionEditorText.close}
      onClose={close}
    >
      <form
        className={styles.form}
        onSubmit={(event) => {
          event.preventDefault();
          if (!isSaving) void save();
        }}
      >
        <label htmlFor={`${id}-text`}>{questionEditorText.question}</label>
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
                // An option that is added gets the focus. When the dialog opens, the question's text field gets it instead.
                autoFocus={i >= EMPTY_QUESTION_DRAFT.options.length}
                aria-label={questionEditorText.option(letter)}
                maxLength={PLAN_LIMITS.answer}
                value={text}
                onChange={({ currentTarget }) => changeOption(i, { text: currentTarget.value })}
              />
              <label>
                <input
                  type="checkbox"
                  aria-label={questionEditorText.optionIsCorrect(letter)}
                  checked={right}
                  onChange={() => changeOption(i, { right: !right })}
                />
                {questionEditorText.correct}
              </label>
            </div>
          );
        })}
        {draft.options.length < PLAN_LIMITS.answerCount && (
          <Button variant="quiet" onClick={() => change({ options: [...draft.options, EMPTY_OPTION] })}>
            <icons.Plus />
            {questionEditorText.addOption}
          </Button>
        )}
        <label htmlFor={`${id}-explanation`}>{explanationLabel}</label>
        <textarea
          id={`${id}-explanation`}
          rows={2}
          maxLength={PLAN_LIMITS.explanation}
          value={draft.explanation}
          onChange={({ currentTarget }) => change({ explanation: currentTarget.value })}
        />
        {hasPictureField && (
          <>
            <label htmlFor={`${id}-picture`}>{questionEditorText.picture}</label>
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
                {questionEditorText.useCurrentRun}
              </Button>
            </div>
          </>
        )}
        <div className={styles.submit}>
          <p role="alert">{problem}</p>
          <Button variant="primary" type="submit">
            {newQuestion?.addLabel ?? questionEditorText.saveQuestion}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
