import { useEffect, useRef, useState } from 'react';
import { correctExplanation, gradeOption } from '../../../formats/multiple-choice.ts';
import { Button } from '../../kit/controls/index.ts';
import { findNextLesson } from '../../../content/lessons/next-lesson.ts';
import { actions, type DueQuizItem, useStore } from '../../store/index.ts';
import { useLoaded } from '../../components/page/OverlayPage.tsx';
import { OptionButtons } from '../../components/question/OptionCards.tsx';
import { useSyllabus } from '../../components/question/use-syllabus.ts';
import { AnswerVerdict, MisconceptionNote } from '../../components/question/AnswerVerdict.tsx';
import { questionText } from '../../components/question/text.ts';
import { Prose } from '../../components/text/Prose.tsx';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { StepFooter, type LessonPhaseProps } from './StepFooter.tsx';
import { lessonPlayerText } from './text.ts';
import styles from './LessonPanel.module.css';

/** More than this at once is an examination. */
const MOST = 2;
const openLessons = () => actions.setPage('lessons');

/** What is asked again, what was learnt, and what comes next. */
export function LessonSummary({ open: { lesson, fromScenario }, children }: LessonPhaseProps) {
  const syllabus = useSyllabus();
  const answers = useStore((state) => state.progress.answers);
  const followed = useStore((state) => state.progress.plan ?? '');
  const { next = null, plan = null } = syllabus ? findNextLesson(syllabus, lesson.id, followed) : {};
  // The newest answer to each question of this lesson counts.
  const given = new Map(
    answers.filter(({ question }) => question.startsWith(`${lesson.id}/`)).map((one) => [one.question, one.right]),
  );
  const right = [...given.values()].filter(Boolean).length;
  return (
    <>
      {/* First, so that all its answers are in sight on the screen of a laptop. */}
      {!fromScenario && <ReviewQuestions own={lesson.quiz} />}
      {lesson.goal !== '' && (
        <p className={styles.text}>
          <b>{lessonPlayerText.goal}</b> <Prose text={lesson.goal} />
        </p>
      )}
      {given.size > 0 && <p className={styles.note}>{lessonPlayerText.seen(right, given.size)}</p>}
      {plan && <p className={styles.note}>{lessonPlayerText.inPlan(plan)}</p>}
      {children}
      <StepFooter first>
        {next && (
          <Button look="primary" onClick={() => void actions.openLesson(next.id)}>
            <SubscriptText text={lessonPlayerText.nextLesson(next.title)} />
          </Button>
        )}
        <Button onClick={openLessons}>{lessonPlayerText.lessons}</Button>
        <Button onClick={() => actions.goToLessonStep(0)}>{lessonPlayerText.restart}</Button>
      </StepFooter>
    </>
  );
}

/** Of what is due: this lesson's own first. Asked once, so that an answer does not take its question away. */
function ReviewQuestions({ own }: { readonly own: readonly string[] }) {
  const [due] = useLoaded(actions.fetchDueQuizItems);
  const rank = ({ item }: DueQuizItem) => (own.includes(item.id) ? 0 : 1);
  const [at, setAt] = useState(0);
  const first = [...(due ?? [])].sort((a, b) => rank(a) - rank(b)).slice(0, MOST);
  const one = first[at];
  // One at a time, so that none lies below the foot of the panel.
  const goOn = at < first.length - 1 ? () => setAt(at + 1) : null;
  return one && <QuizQuestion key={one.item.id} due={one} follows={at > 0} onGoOn={goOn} />;
}

interface QuestionProps {
  readonly due: DueQuizItem;
  /** The press that led here is gone: the focus comes along. */
  readonly follows: boolean;
  /** To the next one; null after the last. */
  readonly onGoOn: (() => void) | null;
}

/** A question of the quiz, asked in place; answered, it tells why at once. */
function QuizQuestion({ due, follows, onGoOn }: QuestionProps) {
  const [given, setGiven] = useState<number | null>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (follows || given !== null) heading.current?.focus();
  }, [follows, given]);
  const { text, answers } = due.asked;
  const chosen = given === null ? undefined : answers[given];
  const wrong = chosen && gradeOption(chosen).wrong;
  const answer = (option: number) => {
    setGiven(option);
    actions.answerQuiz(due, option);
  };
  return (
    <section className={styles.quiz} aria-label={lessonPlayerText.again}>
      <p className={styles.kicker}>{lessonPlayerText.again}</p>
      <h3 ref={heading} tabIndex={-1}>
        <Prose text={text} />
      </h3>
      {!chosen && <OptionButtons options={answers} onChoose={answer} />}
      <div role="status">
        {chosen && (
          <>
            <AnswerVerdict right={!wrong} label={wrong ? questionText.wrong : questionText.right} text={chosen.text} />
            {wrong && <MisconceptionNote wrong={wrong} />}
            <p>
              <Prose text={correctExplanation(due.asked)} />
            </p>
          </>
        )}
      </div>
      {chosen && (
        <div className={styles.proofs}>
          {onGoOn && <Button onClick={onGoOn}>{lessonPlayerText.another}</Button>}
          <Button onClick={() => void actions.openQuizProof(due.item.id)}>{lessonPlayerText.quizProof}</Button>
        </div>
      )}
    </section>
  );
}
