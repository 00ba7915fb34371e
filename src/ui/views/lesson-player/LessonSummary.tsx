import { type ReactNode, useEffect, useRef, useState } from 'react';
import { isEssayDone } from '../../../content/essay/course.ts';
import { ESSAY_PATH } from '../../../content/essay/path.ts';
import { HAS_STATIC_PAGES } from '../../components/page/SiteLink.tsx';
import { Button, buttonClassName } from '../../kit/controls/index.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { TOUR_ID } from '../../../content/lessons/tour-id.ts';
import { SYLLABUS_OUTLINE } from '../../../content/lessons/outline.ts';
import { FINAL_QUIZ_KEYS } from '../../../content/quiz/final-quiz.ts';
import { quizVariantKey } from '../../../content/quiz/review-schedule.ts';
import { actions, type QuizItemVariant, useStore } from '../../store/index.ts';
import { modeText } from '../../components/commands/text.ts';
import { HAND_IN_SUFFIX } from '../../components/page/open-assignment.ts';
import { useAsyncResult } from '../../components/page/use-async-result.ts';
import { OptionButtons } from '../../components/question/OptionCards.tsx';
import { OptionFeedback } from '../../components/question/AnswerFeedback.tsx';
import { logOptionDrawer, QuestionLogs } from '../../components/question/drawn-logs.tsx';
import { Prose } from '../../components/text/Prose.tsx';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { CourseEndingButton, CourseEndingText, useCourseEnding } from './CourseEnding.tsx';
import { LessonResult } from './LessonResult.tsx';
import { StepFooter, type LessonPhaseProps } from './StepFooter.tsx';
import { lessonPlayerText } from './text.ts';
import type { AssignedLesson } from '../../store/assignments/assigned-lesson.ts';
import { findFollowingLesson, selectFollowedSequenceId } from '../../store/lessons/following-lesson.ts';
import { useAssignedLesson } from './use-assigned-lesson.ts';
import styles from './LessonPanel.module.css';

const RealBugLinks = lazyComponent(async () => (await import('./RealBugLinks.tsx')).RealBugLinks);

/** More review questions than this would feel like an exam. */
const MAX_REVIEW_QUESTIONS = 2;

/** The end of a lesson: what the student solved and learned, review questions, and where to go next. */
export function LessonSummary({ openLesson, children }: LessonPhaseProps) {
  const { lesson, isFromScenario, parentPlan } = openLesson;
  // The id of the lesson plan or topic that the user is following, which determines the next lesson.
  const followedSequenceId = useStore(selectFollowedSequenceId);
  const { next: nextLesson, planPosition } = findFollowingLesson(openLesson, SYLLABUS_OUTLINE, followedSequenceId);
  const assigned = useAssignedLesson(openLesson);
  const isUnassigned = assigned === null;
  const courseEnding = useCourseEnding(openLesson, SYLLABUS_OUTLINE);
  const openNext = (id: string) =>
    parentPlan
      ? actions.openPlan(parentPlan.definition, parentPlan.itemIndexByLesson[parentPlan.lessonIndex + 1])
      : actions.openLesson(id);
  const isInSyllabus = !isFromScenario && lesson.id !== TOUR_ID;
  return (
    <>
      {isInSyllabus && <LessonResult lesson={lesson} />}
      {isUnassigned && courseEnding && <CourseEndingText {...courseEnding} />}
      {!isFromScenario && <ReviewQuestions lessonQuizIds={lesson.quizItemIds} />}
      {lesson.id === TOUR_ID && <TourEnding />}
      {isFromScenario && lesson.goal !== '' && (
        <p className={styles.text}>
          <b>{lessonPlayerText.goal}</b> <Prose text={lesson.goal} />
        </p>
      )}
      {isInSyllabus && <RealBugLinks lessonId={lesson.id} renderMissing={() => null} />}
      {parentPlan && planPosition && <p className={styles.note}>{lessonPlayerText.inPlan(planPosition)}</p>}
      {children}
      <StepFooter hidesBackButton>
        {assigned && <AssignmentButton {...assigned} />}
        {isUnassigned && nextLesson && (
          <Button variant="primary" onClick={() => void openNext(nextLesson.id)}>
            <SubscriptText text={lessonPlayerText.nextLesson(nextLesson.title)} />
          </Button>
        )}
        {isUnassigned && courseEnding && <CourseEndingButton {...courseEnding} />}
        {isUnassigned && lesson.breakItLevel && (
          <Button onClick={() => actions.setPage('game', lesson.breakItLevel)}>{lessonPlayerText.offerLevel}</Button>
        )}
        {lesson.id === TOUR_ID ? (
          <Button onClick={() => void actions.startSteps()}>{modeText.steps}</Button>
        ) : assigned ? (
          <Button onClick={() => actions.setPage('assignment', assigned.link)}>{lessonPlayerText.assignment}</Button>
        ) : (
          <Button onClick={() => actions.setPage('learn')}>{lessonPlayerText.lessons}</Button>
        )}
        {lesson.id === TOUR_ID ? (
          <Button onClick={actions.leaveLesson}>{lessonPlayerText.explore}</Button>
        ) : (
          <Button onClick={() => actions.goToLessonStep(0)}>{lessonPlayerText.restart}</Button>
        )}
      </StepFooter>
    </>
  );
}

function TourEnding(): ReactNode {
  const offersEssay = useStore(({ triedEssayFixes }) => HAS_STATIC_PAGES && !isEssayDone(triedEssayFixes));
  const { title, next, essay } = lessonPlayerText.tourEnd;
  return (
    <>
      <h3 className={styles.question}>{title}</h3>
      <p className={styles.text}>{next}</p>
      {offersEssay && (
        <div className={styles.quiz}>
          <h3>{essay.title}</h3>
          <p className={styles.text}>{essay.detail}</p>
          <p>
            <a className={buttonClassName()} href={ESSAY_PATH}>
              {essay.action}
            </a>
          </p>
        </div>
      )}
    </>
  );
}

const AssignmentButton = ({ link, next }: AssignedLesson) => (
  <Button
    variant="primary"
    onClick={() => (next ? void actions.openLesson(next.id) : actions.setPage('assignment', link + HAND_IN_SUFFIX))}
  >
    <SubscriptText text={next ? lessonPlayerText.nextLesson(next.title) : lessonPlayerText.handIn} />
  </Button>
);

/**
 * Asks the quiz questions that are due for review, starting with this lesson's. The list is fetched only once, because
 * an answered question is no longer due, and would disappear before the user has read its explanation.
 */
function ReviewQuestions({ lessonQuizIds }: { readonly lessonQuizIds: readonly string[] }) {
  const [dueItems] = useAsyncResult(actions.fetchDueQuizItems);
  const sortOrder = ({ item }: QuizItemVariant) => (lessonQuizIds.includes(item.id) ? 0 : 1);
  const [index, setIndex] = useState(0);
  const isKeptForFinalQuiz = ({ item, variantIndex, wasMissed }: QuizItemVariant): boolean =>
    !wasMissed && FINAL_QUIZ_KEYS.includes(quizVariantKey(item.id, variantIndex));
  const questions = (dueItems ?? [])
    .filter((due) => !isKeptForFinalQuiz(due))
    .sort((a, b) => sortOrder(a) - sortOrder(b))
    .slice(0, MAX_REVIEW_QUESTIONS);
  const currentQuestion = questions[index];
  // Show one question at a time, so that none is hidden below the panel's footer.
  const showNext = index < questions.length - 1 ? () => setIndex(index + 1) : null;
  return (
    currentQuestion && (
      <QuizQuestion key={currentQuestion.item.id} dueItem={currentQuestion} takesFocus={index > 0} onNext={showNext} />
    )
  );
}

interface QuestionProps {
  readonly dueItem: QuizItemVariant;
  /** Whether to take the focus, because the "Next question" button that had it is gone. */
  readonly takesFocus: boolean;
  /** Advances to the next question. Null for the last question. */
  readonly onNext: (() => void) | null;
}

/** An inline quiz question that shows its explanation as soon as it is answered. */
function QuizQuestion({ dueItem, takesFocus, onNext }: QuestionProps) {
  const [chosenIndex, setChosenIndex] = useState<number | null>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (takesFocus || chosenIndex !== null) heading.current?.focus();
  }, [takesFocus, chosenIndex]);
  const { text, answers } = dueItem.variant;
  const answer = (option: number) => {
    setChosenIndex(option);
    actions.answerQuiz(dueItem, option);
  };
  return (
    <section className={styles.quiz} aria-label={lessonPlayerText.reviewQuestion}>
      <p className={styles.kicker}>
        {dueItem.wasMissed ? lessonPlayerText.missedReviewQuestion : lessonPlayerText.reviewQuestion}
      </p>
      <h3 ref={heading} tabIndex={-1}>
        <Prose text={text} />
      </h3>
      <QuestionLogs text={text} />
      {chosenIndex === null && (
        <OptionButtons options={answers} drawOption={logOptionDrawer(dueItem.variant)} onChoose={answer} />
      )}
      <div role="status">
        {chosenIndex !== null && <OptionFeedback question={dueItem.variant} option={chosenIndex} />}
      </div>
      {chosenIndex !== null && (
        <div className="control-row">
          {onNext && <Button onClick={onNext}>{lessonPlayerText.nextQuestion}</Button>}
          <Button onClick={() => void actions.openQuizExampleRun(dueItem.item.id)}>
            {lessonPlayerText.showExampleRun}
          </Button>
        </div>
      )}
    </section>
  );
}
