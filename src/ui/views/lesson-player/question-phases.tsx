/** A question from its asking on: it is answered, the run goes on, and the reader says what was to be seen. */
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

/** The question stands before its decisive event, and nothing goes on before it is answered. */
export function QuestionPhase({ open: { position, draft }, step: { text, question }, children }: LessonPhaseProps) {
  const [hinted, setHinted] = useState(false);
  if (!question) return null;
  const { text: ask, prompt, hint, ungraded = false } = question;
  return (
    <>
      <p className={styles.text}>
        <Prose text={text} />
      </p>
      <h3 className={styles.ask}>
        <Prose text={ask} />
      </h3>
      <AnswerInput prompt={prompt} lettered={ungraded} />
      {hinted && hint !== undefined && (
        <p className={styles.hint} role="status">
          <b>{lessonPlayerText.hint}</b> <Prose text={hint} />
        </p>
      )}
      <p className={styles.note}>{ungraded ? lessonPlayerText.staysHere : lessonPlayerText.notGraded}</p>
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
        {hint !== undefined && !hinted && <Button onClick={() => setHinted(true)}>{lessonPlayerText.showHint}</Button>}
      </StepFooter>
    </>
  );
}

/** What somebody sent has been answered: nobody here knows what is right, but the run may be tried. */
export function AnsweredPhase({ open: { position }, step: { question } }: LessonPhaseProps) {
  if (!question || position.answer === null) return null;
  return (
    <>
      <div className={styles.said}>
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
      <p className={styles.text}>{lessonPlayerText.notTold}</p>
      <p className={styles.text}>{lessonPlayerText.tryIt}</p>
      <StepFooter first={position.step === 0}>
        <Button look="primary" onClick={playOn}>
          {lessonPlayerText.playOn}
        </Button>
      </StepFooter>
    </>
  );
}

function playOn(): void {
  actions.leaveLesson();
  if (!useStore.getState().manual) actions.play();
}

/** While the run decides a question the panel tells what can be watched, but not that it broke something; before it is asked, nothing. */
const selectText = (state: State) => {
  const { text, broken } = runStatusHeadline(state);
  if (selectShowsVerdicts(state)) return text;
  return broken || state.lesson?.position.phase === 'going' ? '' : text;
};

/** The run is on its way: what happens now is told as the headline would, for the lesson stands in the headline's place. */
export function PlayingPhase({ open: { position }, step: { question }, children }: LessonPhaseProps) {
  const { phase, answer } = position;
  const text = useStore(selectText);
  const playing = useStore((state) => state.playing);
  const comes = phase === 'going';
  return (
    <>
      {text !== '' && (
        <p className={styles.now}>
          <SubscriptText text={text} />
        </p>
      )}
      <p className={styles.note}>
        {comes ? lessonPlayerText.going : phase === 'watching' ? lessonPlayerText.watching : lessonPlayerText.replaying}
      </p>
      {question && answer && answer.kind !== 'hands' && (
        <div className={styles.said}>
          <p>
            <Prose text={question.text} />
          </p>
          <p>
            {lessonPlayerText.yourAnswer}: <Prose text={answerText(answer, question)} />
          </p>
        </div>
      )}
      {children}
      {(comes || !playing) && (
        <StepFooter first>
          <Button onClick={actions.continueLesson}>{comes ? lessonPlayerText.arrive : lessonPlayerText.next}</Button>
        </StepFooter>
      )}
    </>
  );
}

const choose = (option: number) => {
  requestPanelFocus();
  actions.submitObservation(option);
};

/** What was seen, before anything is explained. */
export function ObservationPhase({ open: { position }, step: { question }, children }: LessonPhaseProps) {
  if (!question?.observation) return null;
  const { text, answers } = question.observation;
  return (
    <>
      {position.observed.length > 0 && <p className={styles.note}>{lessonPlayerText.lookAgain}</p>}
      <h3 className={styles.ask}>
        <Prose text={text} />
      </h3>
      <OptionButtons options={answers} onChoose={choose} />
      {children}
    </>
  );
}
