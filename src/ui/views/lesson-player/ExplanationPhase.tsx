import { useEffect, useRef, useState } from 'react';
import { Button } from '../../kit/controls/index.ts';
import type { LessonQuestion } from '../../../content/lessons/types.ts';
import { formatClock, sentenceOf } from '../../../narration/index.ts';
import { actions, useStore, type OpenLesson, type Evidence } from '../../store/index.ts';
import { answerText, correctAnswerText } from '../../components/question/answers.ts';
import { MisconceptionNote, AnswerVerdict } from '../../components/question/AnswerVerdict.tsx';
import { questionText } from '../../components/question/text.ts';
import { FiredRuleCards } from '../../components/rules/FiredRuleCards.tsx';
import { Prose } from '../../components/text/Prose.tsx';
import { NarrationText } from '../../components/text/NarrationText.tsx';
import { useEventRow } from '../../hooks/use-event-row.ts';
import { ContinueButton, type LessonPhaseProps } from './StepFooter.tsx';
import { HandsHistogram } from './ShowOfHands.tsx';
import { lessonPlayerText } from './text.ts';
import styles from './LessonPanel.module.css';

/** Compares the user's answer with what happened, explains why, and offers to show the deciding event. */
export function ExplanationPhase({ openLesson, step: { question }, children }: LessonPhaseProps) {
  const [shownEvidence, setShownEvidence] = useState<Evidence | null>(null);
  const selectedEventId = useStore((state) => (state.selection.kind === 'event' ? state.selection.event : null));
  const { grade } = openLesson;
  if (!question) return null;
  const showEvidence = (evidence: Evidence) => {
    setShownEvidence(evidence);
    actions.showDecidingEvent(evidence);
  };
  return (
    <>
      <Outcome openLesson={openLesson} question={question} />
      <MissedObservation openLesson={openLesson} question={question} />
      {grade?.wrongAnswerFeedback && <MisconceptionNote feedback={grade.wrongAnswerFeedback} />}
      <p className={styles.text}>
        <Prose text={question.because} />
      </p>
      <div className={styles.buttonRow}>
        <Button
          aria-pressed={shownEvidence === 'provesCorrectAnswer'}
          onClick={() => showEvidence('provesCorrectAnswer')}
        >
          {lessonPlayerText.showWhyCorrect}
        </Button>
        {grade?.wrongAnswerFeedback && (
          <Button
            aria-pressed={shownEvidence === 'disprovesUserAnswer'}
            onClick={() => showEvidence('disprovesUserAnswer')}
          >
            {lessonPlayerText.showWhyIncorrect}
          </Button>
        )}
      </div>
      {shownEvidence !== null && selectedEventId !== null && (
        <DecidingEvent key={selectedEventId} eventId={selectedEventId} />
      )}
      {children}
      <ContinueButton openLesson={openLesson} />
    </>
  );
}

interface AnsweredProps {
  readonly openLesson: OpenLesson;
  readonly question: LessonQuestion;
}

/** The user's answer and the correct answer, or the results of a class poll. */
function Outcome({ openLesson: { position, grade }, question }: AnsweredProps) {
  const { answer } = position;
  const { prompt } = question;
  if (answer === null) return null;
  const correctAnswer = (
    <AnswerVerdict isCorrect hasBoldLabel label={lessonPlayerText.correctAnswer} text={correctAnswerText(prompt)} />
  );
  if (answer.kind === 'classPoll')
    return (
      <>
        <h3 className={styles.question}>{lessonPlayerText.classResults}</h3>
        <HandsHistogram prompt={prompt} handCounts={answer.voteCounts} />
        {correctAnswer}
      </>
    );
  const isCorrect = grade?.isCorrect ?? false;
  return (
    <>
      <h3 className={styles.question}>{isCorrect ? questionText.correct : questionText.incorrect}</h3>
      {/* The correct answer comes first, so that it is visible even when the answers are long. */}
      {!isCorrect && correctAnswer}
      <AnswerVerdict isCorrect={isCorrect} label={lessonPlayerText.yourAnswer} text={answerText(answer, question)} />
    </>
  );
}

/** Says what happened, if the user twice gave a wrong answer to the observation question ("What did you see?"). */
function MissedObservation({ openLesson, question }: AnsweredProps) {
  const { observationAnswers: observationAttempts } = openLesson.position;
  const options = question.observationQuestion?.answers ?? [];
  const correctOption = options.find((option) => option.right);
  if (
    correctOption === undefined ||
    observationAttempts.length < 2 ||
    options[observationAttempts.at(-1)!] === correctOption
  )
    return null;
  return <AnswerVerdict isCorrect label={lessonPlayerText.whatHappened} text={correctOption.text} />;
}

/** Describes the event that settles the question, and the Raft rules that it triggered. The run is paused there. */
function DecidingEvent({ eventId }: { readonly eventId: number }) {
  const row = useEventRow(eventId);
  const section = useRef<HTMLElement>(null);
  const isLoaded = Boolean(row);
  useEffect(() => {
    section.current?.scrollIntoView({ block: 'nearest' });
  }, [isLoaded]);
  if (!row) return null;
  const { headline, reason } = sentenceOf(row);
  return (
    <section ref={section} className={styles.proof} aria-live="polite" aria-label={lessonPlayerText.eventDetails}>
      <p>
        <time>{formatClock(row.at)} s</time> <NarrationText parts={headline} showsTermsInCircles />
      </p>
      {reason.length > 0 && (
        <p>
          <NarrationText parts={reason} showsTermsInCircles />
        </p>
      )}
      {row.firedRules.length > 0 && <FiredRuleCards row={row} />}
    </section>
  );
}
