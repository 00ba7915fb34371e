import { withoutRuleIds } from '../../../formats/prose.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import {
  goToStoryStep,
  returnToStory,
  type ScenarioStoryPosition,
  useScenarioStory,
} from '../../hooks/use-scenario-story.ts';
import { Button, IconButton, icons } from '../../kit/controls/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { AboutScenario } from './AboutScenario.tsx';
import styles from './ScenarioPanel.module.css';
import { StepQuestion } from './StepQuestion.tsx';
import { scenarioPanelText } from './text.ts';

/** The open scenario's title and current step, if any. Its story is the list of steps with a note or a question. */
export function ScenarioPanel() {
  const scenario = useStore((state) => state.scenario);
  const story = useScenarioStory();
  if (scenario === null) return null;
  const { steps, stepIndex } = story;
  const hasSteps = steps.length > 0;
  return (
    <section className={styles.scenario} aria-label={scenarioPanelText.region}>
      <div className={styles.head}>
        <div className={styles.title}>
          <h2>
            <SubscriptText text={scenario.title} />
          </h2>
          {hasSteps && <p>{scenarioPanelText.stepCounter(stepIndex + 1, steps.length)}</p>}
        </div>
        {hasSteps && <StepButtons {...story} />}
      </div>
      {hasSteps && <StepContent {...story} />}
      {story.step && !story.isOffScenario && <PictureSwitch />}
      {scenario.name !== '' && <AboutScenario key={scenario.name} name={scenario.name} />}
      <Announcement {...story} />
    </section>
  );
}

function StepButtons({ steps, stepIndex }: ScenarioStoryPosition) {
  const previousStep = steps[stepIndex - 1];
  const nextStep = steps[stepIndex + 1];
  return (
    <>
      <IconButton
        label={scenarioPanelText.previous}
        unavailable={!previousStep}
        onClick={() => previousStep && goToStoryStep(previousStep)}
      >
        <icons.ChevronLeft />
      </IconButton>
      <IconButton
        label={scenarioPanelText.next}
        unavailable={!nextStep}
        onClick={() => nextStep && goToStoryStep(nextStep)}
      >
        <icons.ChevronRight />
      </IconButton>
    </>
  );
}

/** Shows the step's note and question. If the user has branched off, it offers to return to the scenario instead. */
function StepContent({ step, steps, isOffScenario, isWhatIfReplay }: ScenarioStoryPosition) {
  if (isOffScenario)
    return (
      <>
        <p>{scenarioPanelText.branchedOff}</p>
        <div className={styles.buttons}>
          <Button onClick={() => returnToStory(step ?? steps[0]!)}>{scenarioPanelText.back}</Button>
        </div>
      </>
    );
  if (!step) return <p className={styles.quiet}>{scenarioPanelText.beforeFirstStep(steps.length)}</p>;
  return (
    <>
      {/* A what-if replay changes a rule or an option, so the step's note may no longer be true. */}
      {isWhatIfReplay && <p className={styles.quiet}>{scenarioPanelText.replayNotice}</p>}
      {step.headline !== undefined && (
        <b>
          <SubscriptText text={step.headline} />
        </b>
      )}
      {step.note !== '' && (
        <p>
          <SubscriptText text={withoutRuleIds(step.note)} />
        </p>
      )}
      {step.question && <StepQuestion key={`${step.index} ${step.question.text}`} question={step.question} />}
    </>
  );
}

/** Switches between the step's own illustration (its picture) and the usual cluster and log views. */
function PictureSwitch() {
  const isStepPictureShown = useStore((state) => state.isStepPictureShown);
  return (
    <label className={styles.pictureSwitch}>
      <input
        type="checkbox"
        checked={isStepPictureShown}
        onChange={({ currentTarget }) => actions.setPictureShown(currentTarget.checked)}
      />
      {scenarioPanelText.showPicture}
    </label>
  );
}

/** Announces a step when the run pauses there. During playback, the event narration is announced instead. */
function Announcement({ step, isOffScenario }: ScenarioStoryPosition) {
  const playing = useStore((state) => state.playing);
  return (
    <p role="status" className="visually-hidden">
      {playing || isOffScenario || !step
        ? ''
        : withoutRuleIds([step.note, step.question?.text].filter(Boolean).join(' '))}
    </p>
  );
}
