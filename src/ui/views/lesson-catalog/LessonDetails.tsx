import { useEffect, useRef } from 'react';
import { Button, icons } from '../../kit/controls/index.ts';
import type { Lesson } from '../../../content/lessons/types.ts';
import type { LessonProgress } from '../../store/index.ts';
import { asSentence } from '../../components/text/as-sentence.ts';
import { CopyLink, DescriptionItem, TeacherNote } from '../../components/page/card-details.tsx';
import { pageText } from '../../components/page/text.ts';
import { PreviewPicture } from '../../components/scenario-preview/PreviewPicture.tsx';
import { usePreview } from '../../components/scenario-preview/use-preview.ts';
import { proseToPlainText } from '../../components/text/Prose.tsx';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { LessonProgressBar, completionOf } from './LessonProgressBar.tsx';
import { presentLesson, restartLesson, startOrResumeLesson } from './lesson-actions.ts';
import { lessonCatalogText } from './text.ts';
import detailStyles from '../../components/page/card-details.module.css';
import styles from './LessonCatalog.module.css';

interface Props {
  readonly lesson: Lesson;
  readonly progress: LessonProgress;
  readonly number: number;
  /** The title of the lesson's topic. */
  readonly topicTitle: string;
  /** Whether the details fill the whole page, as they do on narrow screens. */
  readonly isFullPage: boolean;
  readonly onBack: () => void;
}

export function LessonDetails({ lesson, progress, number, topicTitle, isFullPage, onBack }: Props) {
  const { id, title, goal, misconception, minutes, sections, instructorNotes, steps } = lesson;
  const backButton = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (isFullPage) backButton.current?.focus();
  }, [isFullPage]);
  const completion = completionOf(lesson, progress);
  const predictions = steps.flatMap(({ question }) => question ?? []);
  const tasks = steps.flatMap(({ task }) => task ?? []);
  return (
    <aside className={detailStyles.open} aria-label={lessonCatalogText.details} data-page={isFullPage || undefined}>
      {isFullPage && (
        <Button ref={backButton} className={detailStyles.back} onClick={onBack}>
          ← {lessonCatalogText.backToList}
        </Button>
      )}
      <LessonPicture key={id} lesson={lesson} />
      <div className={detailStyles.text}>
        <p className={styles.kicker}>{lessonCatalogText.number(number)}</p>
        <h2>
          <SubscriptText text={title} />
        </h2>
        <p className={detailStyles.facts}>{lessonCatalogText.facts(minutes, sections, topicTitle)}</p>
        <p className={styles.completion}>
          <LessonProgressBar completion={completion} />
        </p>
        <dl>
          <DescriptionItem term={lessonCatalogText.goal} text={asSentence(goal)} />
          {misconception !== '' && <DescriptionItem term={pageText.misconception} text={asSentence(misconception)} />}
          <DescriptionItem
            term={lessonCatalogText.contents}
            text={asSentence(lessonCatalogText.counts(steps.length, predictions.length, tasks.length))}
          />
        </dl>
        <ul className={styles.contents}>
          {steps.flatMap(({ id, question, task }) => [
            question && (
              <li key={`${id}-asks`}>
                <b>{lessonCatalogText.predict}</b> <SubscriptText text={proseToPlainText(question.text)} />
              </li>
            ),
            task && (
              <li key={`${id}-does`}>
                <b>{lessonCatalogText.task}</b> <SubscriptText text={proseToPlainText(task.instruction)} />
              </li>
            ),
          ])}
        </ul>
        <div className={detailStyles.actions}>
          <Button variant="primary" onClick={() => startOrResumeLesson(id)}>
            <icons.Play />
            {completion.resumeStepNumber > 0
              ? lessonCatalogText.continueAt(completion.resumeStepNumber)
              : completion.isDone
                ? lessonCatalogText.startOver
                : lessonCatalogText.start}
          </Button>
          {completion.resumeStepNumber > 1 && (
            <Button onClick={() => restartLesson(lesson)}>{lessonCatalogText.startOver}</Button>
          )}
          <Button onClick={() => void presentLesson(lesson)}>{lessonCatalogText.present}</Button>
          <CopyLink key={id} fragment={`lesson/${id}`} accessibleName={lessonCatalogText.link} />
        </div>
        {instructorNotes !== '' && <TeacherNote text={instructorNotes} isOpenByDefault={false} />}
      </div>
    </aside>
  );
}

/** Previews the end of the lesson's library scenario. A lesson that defines all its runs inline has no preview. */
function LessonPicture({ lesson }: { readonly lesson: Lesson }) {
  const source = Object.values(lesson.runs).find((run) => 'scenario' in run);
  return source ? (
    <Picture name={source.scenario} showsLogs={lesson.steps.some(({ view }) => view === 'logs')} />
  ) : null;
}

function Picture({ name, showsLogs }: { readonly name: string; readonly showsLogs: boolean }) {
  const container = useRef<HTMLDivElement>(null);
  const preview = usePreview(name, container);
  return (
    <div ref={container} className={detailStyles.picture}>
      <PreviewPicture preview={preview} showsLogs={showsLogs} defaultServerCount={5} />
    </div>
  );
}
