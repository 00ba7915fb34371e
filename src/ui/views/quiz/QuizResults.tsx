import { useId, useState } from 'react';
import { Button, moveRovingFocus } from '../../kit/controls/index.ts';
import { actions, type DueQuizItem, type LessonProgress } from '../../store/index.ts';
import { saveFile } from '../../components/image-export/files.ts';
import { Prose } from '../../components/text/Prose.tsx';
import { tallyForQuestion, tallyAnswers } from './sections.ts';
import { quizText } from './text.ts';
import styles from './Quiz.module.css';

interface ListProps {
  readonly title: string;
  readonly asked: readonly DueQuizItem[];
  /** Of the one that is asked; none without it. */
  readonly place?: number | undefined;
  readonly progress: LessonProgress;
  readonly onGo: (place: number) => void;
}

/** The questions to choose from, with how often each was answered rightly: one tab stop, arrows between them. */
export function QuestionList({ title, asked, place, progress, onGo }: ListProps) {
  const heading = useId();
  return (
    <section aria-labelledby={heading}>
      <h2 id={heading}>{title}</h2>
      <ol className={styles.list} onKeyDown={(event) => void moveRovingFocus(event, 'button', 'vertical')}>
        {asked.map((question, i) => {
          const { right, of } = tallyForQuestion(question, progress);
          return (
            <li key={`${question.item.id}/${question.form}`}>
              <button
                type="button"
                aria-current={i === place}
                tabIndex={i === (place ?? 0) ? 0 : -1}
                onClick={() => onGo(i)}
              >
                <span>
                  <Prose text={question.asked.text} plain />
                </span>
                {/* Said of each of all questions it would be all that one reads. */}
                {of > 0 ? (
                  <small>{quizText.times(right, of)}</small>
                ) : (
                  place !== undefined && <small>{quizText.notYet}</small>
                )}
              </button>
            </li>
          );
        })}
      </ol>
    </section>
  );
}

async function exportResults(): Promise<void> {
  const table = await actions.fetchResultsCsv();
  // Spreadsheets take a file without a mark for another encoding.
  saveFile(new Blob(['\uFEFF', table], { type: 'text/csv;charset=utf-8' }), quizText.fileName);
}

/** All that is kept of the reader, to take along and to erase. */
export function QuizResults(props: { readonly items: readonly string[]; readonly progress: LessonProgress }) {
  const { items, progress } = props;
  const [isAsked, setAsked] = useState(false);
  const { quiz, lessons } = tallyAnswers(items, progress);
  const begun = Object.keys(progress.lessons).length;
  const isEmpty = begun === 0 && progress.answers.length === 0;
  const erase = () => {
    setAsked(false);
    actions.eraseProgress();
  };
  return (
    <section className={styles.results} aria-labelledby="results">
      <h2 id="results">{quizText.results}</h2>
      <p>{quizText.answered(quiz.right, quiz.of)}</p>
      <p>{quizText.predictions(lessons.right, lessons.of)}</p>
      <p className={styles.small}>{quizText.kept}</p>
      {!isEmpty && (
        <div className={styles.acts}>
          <Button onClick={() => void exportResults()}>{quizText.export}</Button>
          {!isAsked && <Button onClick={() => setAsked(true)}>{quizText.erase}</Button>}
        </div>
      )}
      {isAsked && (
        <div role="group" aria-labelledby="erase-what" className={styles.erase}>
          <p id="erase-what">{quizText.eraseWhat(begun, progress.answers.length)}</p>
          <Button look="danger" onClick={erase}>
            {quizText.eraseNow}
          </Button>
          <Button autoFocus onClick={() => setAsked(false)}>
            {quizText.cancel}
          </Button>
        </div>
      )}
    </section>
  );
}
