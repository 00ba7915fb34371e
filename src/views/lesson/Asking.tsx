/** A question from its asking on: it is answered, the run goes on, and the reader says what was to be seen. */
import { useState } from 'react';
import { Button } from '../../design/controls/index.ts';
import { isComplete } from '../../lessons/verdicts.ts';
import { actions, useStore, type State } from '../../store/index.ts';
import { answerText } from '../../components/question/answers.ts';
import { selectJudges } from '../../components/question/look.ts';
import { OptionButtons } from '../../components/question/OptionCards.tsx';
import { Prose } from '../../components/text/Prose.tsx';
import { Foot, type PhaseProps } from './Foot.tsx';
import { Hands } from './Hands.tsx';
import { markPressed } from './pressed.ts';
import { Prompt } from './Prompt.tsx';
import { headlineOfRun } from './told.ts';
import { words } from './words.ts';
import styles from './Panel.module.css';

/** The question stands before its decisive event, and nothing goes on before it is answered. */
export function Asking({ open: { standing, draft }, step: { text, question }, children }: PhaseProps) {
  const [hinted, setHinted] = useState(false);
  if (!question) return null;
  const { ask, prompt, hint, open = false } = question;
  return (
    <>
      <p className={styles.text}>
        <Prose text={text} />
      </p>
      <h3 className={styles.ask}>
        <Prose text={ask} />
      </h3>
      <Prompt prompt={prompt} lettered={open} />
      {hinted && hint !== undefined && (
        <p className={styles.hint} role="status">
          <b>{words.hint}</b> <Prose text={hint} />
        </p>
      )}
      <p className={styles.note}>{open ? words.staysHere : words.notGraded}</p>
      {!open && <Hands prompt={prompt} />}
      {children}
      <Foot first={standing.step === 0}>
        <Button
          look="primary"
          unavailable={!isComplete(prompt, draft)}
          {...(draft === null && { title: words.answerFirst })}
          onClick={actions.lockIn}
        >
          {open ? words.lockInOnly : words.lockIn}
        </Button>
        {hint !== undefined && !hinted && <Button onClick={() => setHinted(true)}>{words.showHint}</Button>}
      </Foot>
    </>
  );
}

/** What somebody sent has been answered: nobody here knows what is right, but the run may be tried. */
export function Answered({ open: { standing }, step: { question } }: PhaseProps) {
  if (!question || standing.answer === null) return null;
  return (
    <>
      <div className={styles.said}>
        <p>
          <Prose text={question.ask} />
        </p>
        <p>
          {words.youSaid}: <b>{answerText(standing.answer, question)}</b>
        </p>
      </div>
      <p className={styles.text}>{words.notTold}</p>
      <p className={styles.text}>{words.tryIt}</p>
      <Foot first={standing.step === 0}>
        <Button look="primary" onClick={playOn}>
          {words.playOn}
        </Button>
      </Foot>
    </>
  );
}

function playOn(): void {
  actions.leaveLesson();
  if (!useStore.getState().manual) actions.play();
}

/** While the run decides a question the panel tells what can be watched, but not that it broke something; before it is asked, nothing. */
const selectText = (state: State) => {
  const { text, broken } = headlineOfRun(state);
  if (selectJudges(state)) return text;
  return broken || state.lesson?.standing.phase === 'going' ? '' : text;
};

/** The run is on its way: what happens now is told as the headline would, for the lesson stands in the headline's place. */
export function Going({ open: { standing }, step: { question }, children }: PhaseProps) {
  const { phase, answer } = standing;
  const text = useStore(selectText);
  const playing = useStore((state) => state.playing);
  const comes = phase === 'going';
  return (
    <>
      {text !== '' && <p className={styles.now}>{text}</p>}
      <p className={styles.note}>{comes ? words.going : phase === 'watching' ? words.watching : words.replaying}</p>
      {question && answer && answer.kind !== 'hands' && (
        <div className={styles.said}>
          <p>
            <Prose text={question.ask} />
          </p>
          <p>
            {words.youSaid}: <Prose text={answerText(answer, question)} />
          </p>
        </div>
      )}
      {children}
      {(comes || !playing) && (
        <Foot first>
          <Button onClick={actions.continueLesson}>{comes ? words.arrive : words.goOn}</Button>
        </Foot>
      )}
    </>
  );
}

const choose = (option: number) => {
  markPressed();
  actions.observe(option);
};

/** What was seen, before anything is explained. */
export function Observing({ open: { standing }, step: { question }, children }: PhaseProps) {
  if (!question?.observe) return null;
  const { ask, options } = question.observe;
  return (
    <>
      {standing.observed.length > 0 && <p className={styles.note}>{words.lookAgain}</p>}
      <h3 className={styles.ask}>
        <Prose text={ask} />
      </h3>
      <OptionButtons options={options} onChoose={choose} />
      {children}
    </>
  );
}
