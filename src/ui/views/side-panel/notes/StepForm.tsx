import { useRef, useState } from 'react';
import type { ScenarioAnswer, ScenarioQuestion } from '../../../../formats/scenario/types.ts';
import { useCopy } from '../../../hooks/use-copy.ts';
import { useShareLink } from '../../../hooks/use-share-link.ts';
import { Button } from '../../../kit/controls/index.ts';
import { STORY_LIMITS } from '../../../../formats/scenario/file/limits.ts';
import { actions, type StoryStep, whyQuestionIncomplete } from '../../../store/index.ts';
import { PanelNote } from '../shared/parts.tsx';
import { NoteField } from './NoteField.tsx';
import styles from './NotesTab.module.css';
import { notesText } from './text.ts';

/** What is said at a moment and, of a question, what there is to choose from. Every change is kept at once. */
export function StepForm({ step, at }: { readonly step: StoryStep; readonly at: number }) {
  const { note, question } = step;
  const ask = (changes: Partial<ScenarioQuestion>) =>
    question && actions.updateStoryStep(at, { question: { ...question, ...changes } });
  const answer = (which: number, changes: Partial<ScenarioAnswer>) =>
    question && ask({ answers: question.answers.map((one, i) => (i === which ? { ...one, ...changes } : one)) });
  // Whoever has just begun one wants to write it.
  const [isNew] = useState(note === '' && (question === null || question.text === ''));
  const say = (
    <NoteField
      label={question ? notesText.sayFirst : notesText.say}
      value={note}
      longest={STORY_LIMITS.note}
      first={isNew && !question}
      onChange={(text) => actions.updateStoryStep(at, { note: text })}
    />
  );
  return (
    <div className={styles.form}>
      {question === null ? (
        say
      ) : (
        <>
          <NoteField
            label={notesText.ask}
            value={question.text}
            longest={STORY_LIMITS.question}
            first={isNew}
            onChange={(text) => ask({ text })}
          />
          {question.answers.map((one, i) => (
            <div key={i} className={styles.answer}>
              <NoteField
                label={notesText.answer(i)}
                value={one.text}
                longest={STORY_LIMITS.answer}
                onChange={(text) => answer(i, { text })}
              >
                <label className={styles.right}>
                  <input
                    type="checkbox"
                    aria-label={notesText.isRight(i)}
                    checked={one.right}
                    onChange={() => answer(i, { right: !one.right })}
                  />
                  {notesText.right}
                </label>
              </NoteField>
              {one.right && (
                <NoteField
                  label={notesText.because}
                  value={one.because}
                  longest={STORY_LIMITS.because}
                  onChange={(because) => answer(i, { because })}
                />
              )}
            </div>
          ))}
          {question.answers.length < STORY_LIMITS.answers && (
            <div>
              <Button onClick={() => ask({ answers: [...question.answers, { text: '', right: false, because: '' }] })}>
                {notesText.moreAnswers}
              </Button>
            </div>
          )}
          {say}
          <StudentLink missing={whyQuestionIncomplete(question)} />
        </>
      )}
      <div>
        <Button look="quiet" onClick={() => actions.removeStoryStep(at)}>
          {question ? notesText.removeQuestion : notesText.removeNote}
        </Button>
      </div>
    </div>
  );
}

/** The question without its answer, and without what comes after it. */
function StudentLink({ missing }: { readonly missing: string }) {
  const field = useRef<HTMLInputElement>(null);
  const { copied, copy } = useCopy(field);
  const { link } = useShareLink('question');
  const text = link?.link ?? '';
  return (
    <div className={styles.field}>
      <b>{notesText.link}</b>
      {missing === '' && (
        <div className={styles.line}>
          <input ref={field} readOnly value={text} aria-label={notesText.link} />
          <Button look="primary" unavailable={text === ''} onClick={() => void copy(text)}>
            {copied === 'yes' ? notesText.copied : notesText.copyLink}
          </Button>
        </div>
      )}
      <PanelNote size="small" role="status">
        {missing || (link?.local ? notesText.local : notesText.linkNote)}
      </PanelNote>
      {missing === '' && text !== '' && (
        <a href={text} target="_blank" rel="noopener">
          {notesText.tryIt}
        </a>
      )}
    </div>
  );
}
