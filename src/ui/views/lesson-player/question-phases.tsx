/** The phases of a question: the user answers it, watches the run continue, and reports what happened. */
import { useState } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { isCompleteAnswer } from '../../../content/lessons/grading.ts';
import { actions, useStore, type State } from '../../store/index.ts';
import { answerText } from '../../components/question/answers.ts';
import { selectShowsVerdicts } from '../../components/question/lesson-selectors.ts';
import { OptionButtons } from '../../components/question/OptionCards.tsx';
import { Prose } from '../../components/text/Prose.tsx';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { StepFooter, type LessonPhaseProps } from './StepFooter.tsx';
import { ShowOfHands } from './ShowOfHands.tsx';
import { requestPanelFocus } from './pending-focus.ts';
import { AnswerInput } from './AnswerInput.tsx';
import { runStatusHeadline } from './headlines.ts';
import { lessonPlayerText } from './text.ts';
import styles from './LessonPanel.module.css';

/** Asks the question. The run stays paused before the deciding event until the user answers. */
export function QuestionPhase({
  openLesson: { position, draft },
  step: { text, question },
  children,
}: LessonPhaseProps) {
  const [showsHint, setShowsHint] = useState(false);
  if (!question) return null;
  const { text: questionText, prompt, hint, ungraded = false } = question;
  return (
    <>
      <p className={styles.text}>
        <Prose text={text} />
      </p>
      <h3 className={styles.question}>
        <Prose text={questionText} />
      </h3>
      <AnswerInput prompt={prompt} lettered={ungraded} />
      {showsHint && hint !== undefined && (
        <p className={styles.hint} role="status">
          <b>{lessonPlayerText.hint}</b> <Prose text={hint} />
        </p>
      )}
      <p className={styles.note}>{ungraded ? lessonPlayerText.answerIsPrivate : lessonPlayerText.notGraded}</p>
      {!ungraded && <ShowOfHands prompt={prompt} />}
      {children}
      <StepFooter first={position.step === 0}>
        <Button
          look="primary"
          unavailable={!isCompleteAnswer(prompt, draft)}
          {...(draft === null && { title: lessonPlayerText.answerFirst })}
          onClick={actions.submitAnswer}
        >
          {lessonPlayerText.submit}
        </Button>
        {hint !== undefined && !showsHint && (
          <Button onClick={() => setShowsHint(true)}>{lessonPlayerText.showHint}</Button>
        )}
      </StepFooter>
    </>
  );
}

/**
 * Follows the answer to a shared question. The link doesn't include the correct answer, so this phase offers to
 * continue the run.
 */
export function AnsweredPhase({ openLesson: { position }, step: { question } }: LessonPhaseProps) {
  if (!question || position.answer === null) return null;
  return (
    <>
      <div className={styles.givenAnswer}>
        <p>
          <Prose text={question.text} />
        </p>
        <p>
          {lessonPlayerText.yourAnswer}:{' '}
          <b>
            <SubscriptText text={answerText(position.answer, question)} />
          </b>
        </p>
      </div>
      <p className={styles.text}>{lessonPlayerText.noCorrectAnswer}</p>
      <p className={styles.text}>{lessonPlayerText.tryIt}</p>
      <StepFooter first={position.step === 0}>
        <Button look="primary" onClick={continueRun}>
          {lessonPlayerText.continueRun}
        </Button>
      </StepFooter>
    </>
  );
}

function continueRun(): void {
  actions.leaveLesson();
  if (!useStore.getState().manual) actions.play();
}

/**
 * Selects the status text to show during playback. To avoid spoilers, it is empty before a question is asked, and for a
 * safety violation that has not been explained yet.
 */
const selectText = (state: State) => {
  const { text, broken: hasViolation } = runStatusHeadline(state);
  if (selectShowsVerdicts(state)) return text;
  return hasViolation || state.lesson?.position.phase === 'going' ? '' : text;
};

/** Shows the cluster's status during playback, because the lesson's title has replaced the usual headline. */
export function PlayingPhase({ openLesson: { position }, step: { question }, children }: LessonPhaseProps) {
  const { phase, answer } = position;
  const text = useStore(selectText);
  const playing = useStore((state) => state.playing);
  // In the `going` phase, the run is playing toward the step. In the other phases, it shows the question's outcome.
  const isApproaching = phase === 'going';
  return (
    <>
      {text !== '' && (
        <p className={styles.now}>
          <SubscriptText text={text} />
        </p>
      )}
      <p className={styles.note}>
        {isApproaching
          ? lessonPlayerText.approaching
          : phase === 'watching'
            ? lessonPlayerText.watching
            : lessonPlayerText.replaying}
      </p>
      {question && answer && answer.kind !== 'hands' && (
        <div className={styles.givenAnswer}>
          <p>
            <Prose text={question.text} />
          </p>
          <p>
            {lessonPlayerText.yourAnswer}: <Prose text={answerText(answer, question)} />
          </p>
        </div>
      )}
      {children}
      {(isApproaching || !playing) && (
        <StepFooter first>
          <Button onClick={actions.continueLesson}>
            {isApproaching ? lessonPlayerText.skipAhead : lessonPlayerText.next}
          </Button>
        </StepFooter>
      )}
    </>
  );
}

const choose = (option: number) => {
  requestPanelFocus();
  actions.submitObservation(option);
};

/** Asks the user what happened, before showing the explanation. */
export function ObservationPhase({ openLesson: { position }, step: { question }, children }: LessonPhaseProps) {
  if (!question?.observation) return null;
  // `position.observed` lists the options that the user has already tried.
  const { text, answers } = question.observation;
  return (
    <>
      {position.observed.length > 0 && <p className={styles.note}>{lessonPlayerText.lookAgain}</p>}
      <h3 className={styles.question}>
        <Prose text={text} />
      </h3>
      <OptionButtons options={answers} onChoose={choose} />
      {children}
    </>
  );
}
