import { type KeyboardEvent, useCallback, useEffect, useRef, useState } from 'react';
import { Button, icons } from '../../kit/controls/index.ts';
import { actions, type LessonProgress, type Syllabus, useStore } from '../../store/index.ts';
import { CardList } from '../../components/page/CardList.tsx';
import { searchTermsOf } from '../../components/page/text-search.ts';
import { OverlayPage, useAsyncResult, PageLoadStatus } from '../../components/page/OverlayPage.tsx';
import { handleSearchKey } from '../../components/page/search-keys.ts';
import { useIsNarrowWindow } from '../../hooks/use-screen.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { type CatalogSelection, groupLessons } from './groups.ts';
import { LessonCards } from './LessonCards.tsx';
import { CatalogSidebar } from './CatalogSidebar.tsx';
import { LessonDetails } from './LessonDetails.tsx';
import { suggestNextLesson } from './LessonProgressBar.tsx';
import { startOrResumeLesson } from './lesson-actions.ts';
import { lessonCatalogText } from './text.ts';
import page from '../../components/page/OverlayPage.module.css';
import styles from './LessonCatalog.module.css';

const toLibrary = () => actions.setPage('library');
const toQuiz = () => actions.setPage('quiz');

/** The page that lists all lessons and the user's progress. */
export function LessonCatalog() {
  const [syllabus, retry] = useAsyncResult(actions.fetchSyllabus);
  const sentence = syllabus ? lessonCatalogText.subtitle(syllabus.lessons.length, syllabus.topics.length) : '';
  return (
    <OverlayPage title={lessonCatalogText.title} subtitle={sentence} navigation={<OtherPages />}>
      {syllabus ? (
        <CatalogContent syllabus={syllabus} />
      ) : (
        <PageLoadStatus
          text={syllabus === null ? lessonCatalogText.failed : lessonCatalogText.loading}
          failed={syllabus === null}
          onRetry={retry}
        />
      )}
    </OverlayPage>
  );
}

/** Links to the library and the quiz. The class `roomy` hides them unless the window is wide. */
function OtherPages() {
  return (
    <>
      <Button variant="headline" className={page.roomy} onClick={toLibrary}>
        {lessonCatalogText.scenarios}
      </Button>
      <Button variant="headline" className={page.roomy} onClick={toQuiz}>
        {lessonCatalogText.quiz}
      </Button>
    </>
  );
}

/**
 * Lays out the topics and plans on the left, their lessons in the middle, and the selected lesson's details on the
 * right.
 */
function CatalogContent({ syllabus }: { readonly syllabus: Syllabus }) {
  const { lessons } = syllabus;
  const progress = useStore((state) => state.progress);
  const [selectedLessonId, setSelectedLessonId] = useState(() => initialLessonId(syllabus));
  const [selection, setSelection] = useState<CatalogSelection>(() => topicSelectionFor(syllabus, selectedLessonId));
  const [searchText, setSearchText] = useState('');
  const [isDetailsOpen, setDetailsOpen] = useState(false);
  const isNarrow = useIsNarrowWindow();
  const searchField = useRef<HTMLInputElement>(null);
  const container = useRef<HTMLDivElement>(null);

  const terms = searchTermsOf(searchText);
  const groups = groupLessons(syllabus, selection, terms);
  const listedLessons = groups.flatMap((group) => group.lessons);
  const lesson = listedLessons.find(({ id }) => id === selectedLessonId) ?? listedLessons[0];
  const numberOf = (id: string) => lessons.findIndex((candidate) => candidate.id === id) + 1;

  const choose = (newSelection: CatalogSelection) => {
    setSearchText('');
    setSelection(newSelection);
    const [firstLesson] = groupLessons(syllabus, newSelection, []).flatMap((group) => group.lessons);
    if (firstLesson && !isNarrow) setSelectedLessonId(firstLesson.id);
  };
  // On narrow screens, only a click opens the details.
  const openLesson = (id: string, viaKeyboard: boolean) => {
    setSelectedLessonId(id);
    if (isNarrow && !viaKeyboard) setDetailsOpen(true);
  };
  const focusCard = useCallback(
    () => container.current?.querySelector<HTMLElement>('[data-card][tabindex="0"]')?.focus(),
    [],
  );
  useEffect(focusCard, [focusCard]);
  const returnToList = () => {
    setDetailsOpen(false);
    requestAnimationFrame(focusCard);
  };

  const onKeyDown = (event: KeyboardEvent) =>
    handleSearchKey(event, {
      inputRef: searchField,
      getEscapeAction: (inField) =>
        isDetailsOpen ? returnToList : inField && searchText !== '' ? () => setSearchText('') : null,
      focusFirstResult: focusCard,
    });
  const shownAsPage = isNarrow && isDetailsOpen;
  return (
    <div ref={container} className={page.columns} onKeyDown={onKeyDown}>
      {!shownAsPage && (
        <>
          <CatalogSidebar
            syllabus={syllabus}
            progress={progress}
            selection={selection}
            searchText={searchText}
            searchTerms={terms}
            searchFieldRef={searchField}
            onSearch={setSearchText}
            onChoose={choose}
          />
          <div className={page.middle}>
            <p role="status" className="visually-hidden">
              {terms.length > 0 && lessonCatalogText.resultCount(listedLessons.length)}
            </p>
            {terms.length === 0 && <SuggestionButton lessons={lessons} progress={progress} />}
            <CardList onMove={(id) => openLesson(id, true)}>
              {groups.map((group) => (
                <LessonCards
                  key={group.id}
                  group={group}
                  lessonNumberOf={numberOf}
                  progress={progress}
                  selectedLessonId={lesson?.id ?? ''}
                  searchTerms={terms}
                  onSelect={openLesson}
                />
              ))}
            </CardList>
            {groups.length === 0 && (
              <div className={page.empty}>
                <p>{lessonCatalogText.noMatches(searchText.trim())}</p>
                <Button onClick={() => setSearchText('')}>{lessonCatalogText.showAll}</Button>
              </div>
            )}
          </div>
        </>
      )}
      {lesson && (!isNarrow || shownAsPage) && (
        <LessonDetails
          lesson={lesson}
          progress={progress}
          number={numberOf(lesson.id)}
          topicTitle={syllabus.topics.find(({ id }) => id === lesson.topic)?.title ?? ''}
          isFullPage={shownAsPage}
          onBack={returnToList}
        />
      )}
      {!lesson && !isNarrow && <aside className={styles.none} aria-label={lessonCatalogText.details} />}
    </div>
  );
}

/** Suggests what to do next: start a lesson, continue one, or take the quiz. */
function SuggestionButton({ lessons, progress }: Pick<Syllabus, 'lessons'> & { readonly progress: LessonProgress }) {
  const suggestion = suggestNextLesson(lessons, progress);
  if (!suggestion) return null;
  const { kind, lesson, step } = suggestion;
  if (kind === 'allDone')
    return (
      <div className={styles.suggestion}>
        <Button variant="primary" onClick={() => actions.setPage('quiz')}>
          {lessonCatalogText.quiz}
        </Button>
        <p>
          <b>{lessonCatalogText.allDone(lessons.length)}</b> {lessonCatalogText.allDoneDescription}
        </p>
      </div>
    );
  const number = lessons.indexOf(lesson) + 1;
  const label =
    kind === 'continue'
      ? lessonCatalogText.continue(number, step)
      : kind === 'begin'
        ? lessonCatalogText.begin
        : lessonCatalogText.next(number);
  return (
    <div className={styles.suggestion}>
      <Button variant="primary" onClick={() => startOrResumeLesson(lesson.id)}>
        <icons.Play />
        {label}
      </Button>
      <p>
        <b>
          <SubscriptText text={lesson.title} />
        </b>
        <span>
          {kind === 'continue'
            ? lessonCatalogText.continueDescription
            : kind === 'begin'
              ? lessonCatalogText.beginDescription
              : lessonCatalogText.nextDescription}
        </span>
      </p>
    </div>
  );
}

/** Returns the id of the lesson in progress behind this page, or otherwise the id of the suggested lesson. */
function initialLessonId({ lessons }: Syllabus): string {
  const { lesson, progress } = useStore.getState();
  return (
    lessons.find(({ id }) => id === lesson?.lesson.id)?.id ?? suggestNextLesson(lessons, progress)?.lesson.id ?? ''
  );
}

/** Returns the sidebar selection for the topic that contains a lesson. */
function topicSelectionFor({ lessons, topics }: Syllabus, selectedLessonId: string): CatalogSelection {
  const topicId = lessons.find(({ id }) => id === selectedLessonId)?.topic ?? topics[0]?.id;
  return { kind: 'topic', id: topicId ?? '' };
}
