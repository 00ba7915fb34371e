import { sum } from 'd3';
import { useEffect, useMemo, useState } from 'react';
import { Button, cx } from '../../kit/controls/index.ts';
import { actions, type DueQuizItem, type State, type Syllabus, useStore } from '../../store/index.ts';
import { OverlayPage, useAsyncResult, PageLoadStatus } from '../../components/page/OverlayPage.tsx';
import { SidebarRow } from '../../components/page/SidebarRow.tsx';
import { QuizQuestionCard } from './QuizQuestionCard.tsx';
import { dismissReturnNotice, openExampleRun, type QuizViewState, takeSavedQuizView } from './proof-run.ts';
import {
  firstQuestionOf,
  DUE_SECTION_ID,
  nextQuestionAfter,
  type QuizPosition,
  positionOfQuestion,
  type QuizSection,
  quizSections,
} from './sections.ts';
import { QuestionList, QuizResults } from './QuizResults.tsx';
import { quizText } from './text.ts';
import pageStyles from '../../components/page/OverlayPage.module.css';
import sidebarStyles from '../../components/page/Sidebar.module.css';
import styles from './Quiz.module.css';

interface Content {
  readonly syllabus: Syllabus;
  readonly due: readonly DueQuizItem[];
}

async function fetchContent(): Promise<Content> {
  const [syllabus, due] = await Promise.all([actions.fetchSyllabus(), actions.fetchDueQuizItems()]);
  return { syllabus, due };
}

const toLessons = () => actions.setPage('learn');

/** The sidebar id for the overview of all questions. */
const OVERVIEW_ID = 'all';

/** The quiz page, with review questions and the user's results. */
export function Quiz() {
  const [content, retry] = useAsyncResult(fetchContent);
  // The quiz question to open, or null to start with the due questions.
  const preset = useStore((state) => state.quizPreset);
  useEffect(dismissReturnNotice, []);
  // The class `roomy` hides the button in a narrow window.
  const lessonsButton = (
    <Button variant="headline" className={pageStyles.roomy} onClick={toLessons}>
      {quizText.lessons}
    </Button>
  );
  return (
    <OverlayPage title={quizText.title} subtitle={quizText.subtitle} navigation={lessonsButton}>
      {content ? (
        <Questions key={preset ? `${preset.item}/${preset.variantIndex}` : ''} {...content} preset={preset} />
      ) : (
        <PageLoadStatus
          text={content === null ? quizText.failed : quizText.loading}
          failed={content === null}
          onRetry={retry}
        />
      )}
    </OverlayPage>
  );
}

/**
 * Returns the initial view: the one saved before showing an example run, a requested question, the first due question,
 * or otherwise the overview.
 */
function initialView({ syllabus, due: dueQuestions }: Content, preset: State['quizPreset']): QuizViewState {
  const savedView = takeSavedQuizView();
  if (savedView) return savedView;
  const requestedPosition = preset
    ? positionOfQuestion(quizSections(syllabus, dueQuestions), preset.item, preset.variantIndex)
    : null;
  const firstPosition =
    requestedPosition ?? (dueQuestions.length > 0 ? { sectionId: DUE_SECTION_ID, questionIndex: 0 } : null);
  return { dueQuestions, visits: firstPosition ? [{ ...firstPosition, submittedOption: -1 }] : [] };
}

/**
 * Lays out the topics on the left, the current question in the middle, and the question list and results on the right.
 */
function Questions({ preset, ...content }: Content & { readonly preset: State['quizPreset'] }) {
  const { syllabus } = content;
  const progress = useStore((state) => state.progress);
  const [view, setView] = useState(() => initialView(content, preset));
  // `visits` lists the questions that the user has opened, with the current one last.
  const { dueQuestions, visits } = view;
  const sections = useMemo(() => quizSections(syllabus, dueQuestions), [syllabus, dueQuestions]);
  // A visit's `submittedOption` is -1 until the user submits an answer.
  const visit = visits.at(-1);
  const section = sections.find(({ id }) => id === visit?.sectionId);
  const question = visit && section?.questions[visit.questionIndex];
  const nextQuestion = nextQuestionAfter(sections, visit ?? { sectionId: OVERVIEW_ID, questionIndex: -1 }, progress);

  const goToQuestion = ({ sectionId, questionIndex }: QuizPosition) =>
    setView({ dueQuestions, visits: [...visits, { sectionId, questionIndex, submittedOption: -1 }] });
  const choose = (id: string) => {
    const chosenSection = sections.find((candidate) => candidate.id === id);
    if (chosenSection) goToQuestion(firstQuestionOf(chosenSection, progress));
    else setView({ dueQuestions, visits: [] });
  };
  return (
    <div className={cx(pageStyles.columns, styles.quiz)}>
      <QuizSidebar sections={sections} selectedSectionId={section?.id ?? OVERVIEW_ID} onChoose={choose} />
      <div className={pageStyles.middle}>
        {section && visit && question ? (
          <QuizQuestionCard
            key={visits.length}
            question={question}
            position={quizText.position(visit.questionIndex + 1, section.questions.length)}
            submittedOption={visit.submittedOption}
            note={
              visit.submittedOption >= 0 &&
              section.id === DUE_SECTION_ID &&
              visit.questionIndex === section.questions.length - 1
                ? quizText.reviewFinished
                : ''
            }
            nextLabel={quizText.next[nextQuestion.kind](
              sections.find(({ id }) => id === nextQuestion.sectionId)!.title,
            )}
            onAnswer={(chosenOption) => {
              setView({ dueQuestions, visits: [...visits.slice(0, -1), { ...visit, submittedOption: chosenOption }] });
              actions.answerQuiz(question, chosenOption);
            }}
            onNext={() => goToQuestion(nextQuestion)}
            onPrevious={visits.length > 1 ? () => setView({ dueQuestions, visits: visits.slice(0, -1) }) : null}
            onShowExampleRun={() => void openExampleRun(question, view)}
          />
        ) : (
          <div className={styles.topics}>
            {sections.map(({ id, title, questions }) => (
              <QuestionList
                key={id}
                title={title}
                questions={questions}
                progress={progress}
                onSelectQuestion={(questionIndex) => goToQuestion({ sectionId: id, questionIndex })}
              />
            ))}
          </div>
        )}
      </div>
      <aside className={styles.aside} aria-label={quizText.results}>
        {section && (
          <QuestionList
            title={quizText.list}
            questions={section.questions}
            currentIndex={visit?.questionIndex}
            progress={progress}
            onSelectQuestion={(questionIndex) => goToQuestion({ sectionId: section.id, questionIndex })}
          />
        )}
        <QuizResults items={syllabus.quiz.map(({ id }) => id)} progress={progress} />
      </aside>
    </div>
  );
}

interface SidebarProps {
  readonly sections: readonly QuizSection[];
  readonly selectedSectionId: string;
  readonly onChoose: (section: string) => void;
}

/** Lists the questions that are due, the overview, and the topics. The class `packs` styles a list of sidebar rows. */
function QuizSidebar({ sections, selectedSectionId, onChoose }: SidebarProps) {
  const row = (id: string, title: string, count: number) => (
    <SidebarRow
      key={id}
      title={title}
      count={count}
      accessibleName={quizText.sectionName(title, count)}
      isSelected={id === selectedSectionId}
      onSelect={() => onChoose(id)}
    />
  );
  const due = sections.find(({ id }) => id === DUE_SECTION_ID);
  const topics = sections.filter(({ id }) => id !== DUE_SECTION_ID);
  return (
    <nav className={sidebarStyles.sidebar} aria-label={quizText.sidebar}>
      <div className={sidebarStyles.rows}>
        {due && (
          <>
            <h2>{quizText.reviewTitle}</h2>
            <ul className={sidebarStyles.packs}>{row(DUE_SECTION_ID, due.title, due.questions.length)}</ul>
          </>
        )}
        <h2>{quizText.topics}</h2>
        <ul className={sidebarStyles.packs}>
          {row(
            OVERVIEW_ID,
            quizText.all,
            sum(topics, ({ questions }) => questions.length),
          )}
          {topics.map(({ id, title, questions }) => row(id, title, questions.length))}
        </ul>
      </div>
    </nav>
  );
}
