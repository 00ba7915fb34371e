import { useRef } from 'react';
import type { ScenarioAnswer, ScenarioQuestion } from '../../../../formats/scenario/types.ts';
import { useCopy } from '../../../hooks/use-copy.ts';
import { useShareLink } from '../../../hooks/use-share-link.ts';
import { Button } from '../../../kit/controls/index.ts';
import { STORY_LIMITS } from '../../../../formats/scenario/file/limits.ts';
import { actions, type StoryStep } from '../../../store/index.ts';
import { whyQuestionIncomplete } from '../../../store/scenarios/notes-editor.ts';
import { PanelNote } from '../shared/parts.tsx';
import { NoteField } from './NoteField.tsx';
import styles from './NotesEditor.module.css';
import { notesText } from './text.ts';

/**
 * Edits one step of a story, the series of notes and questions that an author attaches to a run. Every change is saved
 * immediately.
 */
export function StepForm({ step, stepIndex }: { readonly step: StoryStep; readonly stepIndex: number }) {
  const { note, question } = step;
  const updateQuestion = (changes: Partial<ScenarioQuestion>) =>
    question && actions.updateStoryStep(stepIndex, { question: { ...question, ...changes } });
  const updateAnswer = (position: number, changes: Partial<ScenarioAnswer>) =>
    question &&
    updateQuestion({
      answers: question.answers.map((answer, i) => (i === position ? { ...answer, ...changes } : answer)),
    });
  const noteField = (
    <NoteField
      label={question ? notesText.introduction : notesText.noteLabel}
      value={note}
      maxLength={STORY_LIMITS.note}
      name="note"
      onChange={(text) => actions.updateStoryStep(stepIndex, { note: text })}
    />
  );
  return (
    <div className={styles.form}>
      {question === null ? (
        noteField
      ) : (
        <>
          <NoteField
            label={notesText.questionLabel}
            value={question.text}
            maxLength={STORY_LIMITS.question}
            name="question"
            onChange={(text) => updateQuestion({ text })}
          />
          {question.answers.map((answer, i) => (
            <div key={i} className={styles.answer}>
              <NoteField
                label={notesText.answer(i)}
                value={answer.text}
                maxLength={STORY_LIMITS.answer}
                onChange={(text) => updateAnswer(i, { text })}
              >
                <label className={styles.right}>
                  <input
                    type="checkbox"
                    aria-label={notesText.correctCheckboxLabel(i)}
                    checked={answer.right}
                    onChange={() => updateAnswer(i, { right: !answer.right })}
                  />
                  {notesText.correct}
                </label>
              </NoteField>
              {answer.right && (
                <NoteField
                  label={notesText.explanation}
                  value={answer.because}
                  maxLength={STORY_LIMITS.explanation}
                  onChange={(explanation) => updateAnswer(i, { because: explanation })}
                />
              )}
            </div>
          ))}
          {question.answers.length < STORY_LIMITS.answerCount && (
            <div>
              <Button
                onClick={() =>
                  updateQuestion({ answers: [...question.answers, { text: '', right: false, because: '' }] })
                }
              >
                {notesText.addAnswer}
              </Button>
            </div>
          )}
          {noteField}
          <StudentLink incompleteReason={whyQuestionIncomplete(question)} />
        </>
      )}
      <div>
        <Button variant="quiet" onClick={() => actions.removeStoryStep(stepIndex)}>
          {question ? notesText.removeQuestion : notesText.removeNote}
        </Button>
      </div>
    </div>
  );
}

/** A link to the question for students. It omits the correct answer and the rest of the run. */
function StudentLink({ incompleteReason }: { readonly incompleteReason: string }) {
  const field = useRef<HTMLInputElement>(null);
  const { copyStatus, copy } = useCopy(field);
  const { link } = useShareLink('question');
  const url = link?.url ?? '';
  return (
    <div className={styles.field}>
      <b>{notesText.link}</b>
      {incompleteReason === '' && (
        <div className={styles.line}>
          <input ref={field} readOnly value={url} aria-label={notesText.link} />
          <Button variant="primary" unavailable={url === ''} onClick={() => void copy(url)}>
            {copyStatus === 'copied' ? notesText.copied : notesText.copyLink}
          </Button>
        </div>
      )}
      <PanelNote size="small" role="status">
        {incompleteReason || (link?.isLocal ? notesText.localLinkWarning : notesText.linkNote)}
      </PanelNote>
      {incompleteReason === '' && url !== '' && (
        <a href={url} target="_blank" rel="noopener">
          {notesText.previewAsStudent}
        </a>
      )}
    </div>
  );
}
