import { useEffect, useRef } from 'react';
import { Button, icons } from '../../kit/controls/index.ts';
import type { LibraryCard } from '../../store/index.ts';
import { asSentence } from '../../components/text/as-sentence.ts';
import { CopyLink, DescriptionItem, TeacherNote } from '../../components/page/card-details.tsx';
import { pageText } from '../../components/page/text.ts';
import { ruleLabel } from '../../components/text/rule-label.ts';
import { PreviewPicture } from '../../components/scenario-preview/PreviewPicture.tsx';
import { usePreview } from '../../components/scenario-preview/use-preview.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { libraryText } from './text.ts';
import styles from '../../components/page/card-details.module.css';

export function ScenarioDetails(props: {
  readonly card: LibraryCard;
  /** The scenario's position in the library, such as "Leader election, scenario 3". */
  readonly position: string;
  /** Whether the details fill the whole page, as they do on narrow screens. */
  readonly isFullPage: boolean;
  readonly onStart: (name: string, playing: boolean) => void;
  readonly onBack: () => void;
}) {
  const { card, position, isFullPage, onStart, onBack } = props;
  const {
    name,
    title,
    goal,
    misconception,
    correction,
    tasks,
    instructorNotes: teacherNote,
    minutes,
    sections,
    rules,
    servers,
  } = card;
  const picture = useRef<HTMLDivElement>(null);
  const backButton = useRef<HTMLButtonElement>(null);
  const preview = usePreview(name, picture);
  useEffect(() => {
    if (isFullPage) backButton.current?.focus();
  }, [isFullPage]);
  return (
    <aside className={styles.open} aria-label={libraryText.details} data-page={isFullPage || undefined}>
      {isFullPage && (
        <Button ref={backButton} className={styles.back} onClick={onBack}>
          ← {libraryText.backToList}
        </Button>
      )}
      <div ref={picture} className={styles.picture}>
        <PreviewPicture preview={preview} showsLogs={card.shows === 'logs'} defaultServerCount={servers} />
      </div>
      <div className={styles.text}>
        <h2>
          <SubscriptText text={title} />
        </h2>
        <p className={styles.facts}>{libraryText.facts(servers, minutes, sections, position)}</p>
        <dl>
          {goal !== '' && <DescriptionItem term={libraryText.goal} text={asSentence(goal)} />}
          {misconception !== '' && <DescriptionItem term={pageText.misconception} text={asSentence(misconception)} />}
          {misconception !== '' && correction !== '' && (
            <DescriptionItem term={pageText.inFact} text={asSentence(correction)} />
          )}
          {tasks.length > 0 && (
            <>
              <dt>{libraryText.tasks}</dt>
              <dd>
                <ol>
                  {tasks.map((task, i) => (
                    <li key={i}>
                      <SubscriptText text={task} />
                    </li>
                  ))}
                </ol>
              </dd>
            </>
          )}
          {rules.length > 0 && <DescriptionItem term={libraryText.rules} text={rules.map(ruleLabel).join(', ')} />}
        </dl>
        <div className={styles.actions}>
          <Button variant="primary" onClick={() => onStart(name, true)}>
            <icons.Play />
            {libraryText.start}
          </Button>
          <Button onClick={() => onStart(name, false)}>{libraryText.startPaused}</Button>
          <CopyLink key={name} fragment={name} accessibleName={libraryText.link} />
        </div>
        {teacherNote !== '' && <TeacherNote text={teacherNote} />}
      </div>
    </aside>
  );
}
