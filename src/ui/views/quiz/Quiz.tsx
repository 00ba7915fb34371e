import { sum } from 'd3';
import { useEffect, useMemo, useState } from 'react';
import { Button, cx } from '../../kit/controls/index.ts';
import { actions, type DueQuizItem, type State, type Syllabus, useStore } from '../../store/index.ts';
import { OverlayPage, useLoaded, PageLoadStatus } from '../../components/page/OverlayPage.tsx';
import { SidebarRow } from '../../components/page/SidebarRow.tsx';
import { QuizQuestionCard } from './QuizQuestionCard.tsx';
import { dismissReturnNotice, openProofRun, type QuizViewState, takeSavedQuizView } from './proof-run.ts';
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
import page from '../../components/page/OverlayPage.module.css';
import sidebar from '../../components/page/Sidebar.module.css';
import styles from './Quiz.module.css';

interface Content {
  readonly syllabus: Syllabus;
  readonly due: readonly DueQuizItem[];
}

async function fetchContent(): Promise<Content> {
  const [syllabus, due] = await Promise.all([actions.fetchSyllabus(), actions.fetchDueQuizItems()]);
  return { syllabus, due };
}

const toLessons = () => actions.setPage('lessons');

/** The sidebar id for the overview of all questions. */
const OVERVIEW_ID = 'all';

/** The quiz page, with review questions and the user's results. */
export function Quiz() {
  const [content, retry] = useLoaded(fetchContent);
  // The quiz item to open and the index of its variant (`form`), or null to start with the due questions.
  const preset = useStore((state) => state.quizPreset);
  useEffect(dismissReturnNotice, []);
  const lessonsButton = (
    <Button look="headline" className={page.roomy} onClick={toLessons}>
      {quizText.lessons}
    </Button>
  );
  return (
    <OverlayPage title={quizText.title} sentence={quizText.sentence} navigation={lessonsButton}>
      {content ? (
        <Questions key={preset ? `${preset.item}/${preset.form}` : ''} {...content} preset={preset} />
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
function initialView({ syllabus, due }: Content, preset: State['quizPreset']): QuizViewState {
  const savedView = takeSavedQuizView();
  if (savedView) return savedView;
  const requestedPosition = preset ? positionOfQuestion(quizSections(syllabus, due), preset.item, preset.form) : null;
  const firstPosition = requestedPosition ?? (due.length > 0 ? { section: DUE_SECTION_ID, at: 0 } : null);
  return { due, visits: firstPosition ? [{ ...firstPosition, given: -1 }] : [] };
}

/**
 * Lays out the topics on the left, the current question in the middle, and the question list and results on the right.
 */
function Questions({ preset, ...content }: Content & { readonly preset: State['quizPreset'] }) {
  const { syllabus } = content;
  const progress = useStore((state) => state.progress);
  const [view, setView] = useState(() => initialView(content, preset));
  const { due, visits } = view;
  const sections = useMemo(() => quizSections(syllabus, due), [syllabus, due]);
  // A visit's `at` is the question's index in its section, and `given` is the submitted option, or -1 for none yet.
  const visit = visits.at(-1);
  const section = sections.find(({ id }) => id === visit?.section);
  const question = visit && section?.questions[visit.at];
  const nextQuestion = nextQuestionAfter(sections, visit ?? { section: OVERVIEW_ID, at: -1 }, progress);

  const goToQuestion = ({ section: sectionId, at: questionIndex }: QuizPosition) =>
    setView({ due, visits: [...visits, { section: sectionId, at: questionIndex, given: -1 }] });
  const choose = (id: string) => {
    const chosenSection = sections.find((candidate) => candidate.id === id);
    if (chosenSection) goToQuestion(firstQuestionOf(chosenSection, progress));
    else setView({ due, visits: [] });
  };
  return (
    <div className={cx(page.columns, styles.quiz)}>
      <QuizSidebar sections={sections} chosen={section?.id ?? OVERVIEW_ID} onChoose={choose} />
      <div className={page.middle}>
        {section && visit && question ? (
          <QuizQuestionCard
            key={visits.length}
            question={question}
            position={quizText.position(visit.at + 1, section.questions.length)}
            submittedOption={visit.given}
            note={
              visit.given >= 0 && section.id === DUE_SECTION_ID && visit.at === section.questions.length - 1
                ? quizText.dueDone
                : ''
            }
            nextLabel={quizText.next[nextQuestion.kind](sections.find(({ id }) => id === nextQuestion.section)!.title)}
            onAnswer={(chosenOption) => {
              setView({ due, visits: [...visits.slice(0, -1), { ...visit, given: chosenOption }] });
              actions.answerQuiz(question, chosenOption);
            }}
            onNext={() => goToQuestion(nextQuestion)}
            onPrevious={visits.length > 1 ? () => setView({ due, visits: visits.slice(0, -1) }) : null}
            onProof={() => void openProofRun(question, view)}
          />
        ) : (
          <div className={styles.topics}>
            {sections.map(({ id, title, questions }) => (
              <QuestionList
                key={id}
                title={title}
                questions={questions}
                progress={progress}
                onGo={(questionIndex) => goToQuestion({ section: id, at: questionIndex })}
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
            currentIndex={visit?.at}
            progress={progress}
            onGo={(questionIndex) => goToQuestion({ section: section.id, at: questionIndex })}
          />
        )}
        <QuizResults items={syllabus.quiz.map(({ id }) => id)} progress={progress} />
      </aside>
    </div>
  );
}

interface SidebarProps {
  readonly sections: readonly QuizSection[];
  readonly chosen: string;
  readonly onChoose: (section: string) => void;
}

/** Lists the questions that are due, the overview, and the topics. */
function QuizSidebar({ sections, chosen, onChoose }: SidebarProps) {
  const row = (id: string, title: string, count: number) => (
    <SidebarRow
      key={id}
      title={title}
      count={count}
      name={quizText.sectionName(title, count)}
      isChosen={id === chosen}
      onChoose={() => onChoose(id)}
    />
  );
  const due = sections.find(({ id }) => id === DUE_SECTION_ID);
  const topics = sections.filter(({ id }) => id !== DUE_SECTION_ID);
  return (
    <nav className={sidebar.sidebar} aria-label={quizText.sidebar}>
      <div className={sidebar.rows}>
        {due && (
          <>
            <h2>{quizText.now}</h2>
            <ul className={sidebar.packs}>{row(DUE_SECTION_ID, due.title, due.questions.length)}</ul>
          </>
        )}
        <h2>{quizText.topics}</h2>
        <ul className={sidebar.packs}>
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
