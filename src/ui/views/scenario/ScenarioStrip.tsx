import { type KeyboardEvent, useEffect, useId, useState } from 'react';
import { TickOrCross } from '../../components/question/TickOrCross.tsx';
import { OptionsChip } from '../../components/rules/OptionsChip.tsx';
import { DisabledRuleChip } from '../../components/rules/DisabledRuleChip.tsx';
import { useStoreFields } from '../../hooks/use-store-fields.ts';
import { Button, IconButton, icons } from '../../kit/controls/index.ts';
import { actions, type ScenarioLibrary } from '../../store/index.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import styles from './ScenarioStrip.module.css';
import {
  returnToStory,
  goToStoryStep,
  type ScenarioStoryPosition,
  useScenarioStory,
} from '../../hooks/use-scenario-story.ts';
import { scenarioStripText } from './text.ts';

/**
 * The strip above the cluster view that shows the scenario's title and the current step's note. A question's options go
 * below the strip, so that they don't cover the cluster.
 */
export function ScenarioStrip() {
  const story = useScenarioStory();
  const answers = useAnswerToggle(story);
  return (
    <section className={styles.region} aria-label={scenarioStripText.region} onKeyDown={answers.onKeyDown}>
      <div className={styles.place}>
        <div className={styles.strip}>
          <Title />
          <div
            className={styles.text}
            tabIndex={0}
            role="group"
            aria-label={scenarioStripText.stepCounterLabel(story.stepIndex + 1, story.steps.length)}
          >
            <StoryText {...story} />
          </div>
          <AnswerButton {...answers} />
          <StoryButtons {...story} />
        </div>
      </div>
      <Answers {...answers} />
      <Announcement {...story} />
    </section>
  );
}

/** The phone version of `ScenarioStrip`, shown below the timeline. */
export function ScenarioSheet() {
  const story = useScenarioStory();
  const answers = useAnswerToggle(story);
  const hasSteps = story.steps.length > 0;
  return (
    <section className={styles.sheet} aria-label={scenarioStripText.region} onKeyDown={answers.onKeyDown}>
      <div className={styles.head}>
        <Title />
        {hasSteps && <StoryButtons {...story} />}
      </div>
      {hasSteps && <StoryText {...story} />}
      <Answers {...answers} />
      <AnswerButton {...answers} />
      <DisabledRuleChip />
      <OptionsChip />
      <Announcement {...story} />
    </section>
  );
}

/** The scenario's title, above a line such as "Scenario 8 · 5 servers". */
function Title() {
  const { scenario, serverCount } = useStoreFields('scenario', 'serverCount');
  const number = useScenarioNumber(scenario?.name ?? '');
  return (
    <div className={styles.title}>
      <b>
        <SubscriptText text={scenario?.title ?? ''} />
      </b>
      <span>{scenarioStripText.subtitle(number, serverCount)}</span>
    </div>
  );
}

/** Returns a scenario's number in the library, or 0 if the scenario isn't listed or the library hasn't loaded. */
function useScenarioNumber(name: string): number {
  const [cards, setCards] = useState<ScenarioLibrary['cards']>([]);
  useEffect(() => {
    if (name !== '')
      void actions.fetchLibrary().then(
        (library) => setCards(library.cards),
        () => undefined,
      );
  }, [name]);
  return cards.find((card) => card.name === name)?.number ?? 0;
}

/**
 * Shows the step's note and question. If the user has branched off, it shows a button that returns to the scenario
 * instead.
 */
function StoryText({ step, steps, isOffScenario, isWhatIfReplay }: ScenarioStoryPosition) {
  if (isOffScenario)
    return (
      <div className={styles.left}>
        <p>{scenarioStripText.branchedOff}</p>
        <Button onClick={() => returnToStory(step ?? steps[0]!)}>{scenarioStripText.back}</Button>
      </div>
    );
  if (!step) return <p className={styles.quiet}>{scenarioStripText.beforeFirstStep(steps.length)}</p>;
  return (
    <p>
      {isWhatIfReplay && <span className={styles.quiet}>{scenarioStripText.replayNotice} </span>}
      <SubscriptText text={step.note} />{' '}
      {step.question && (
        <b>
          <SubscriptText text={step.question.text} />
        </b>
      )}
    </p>
  );
}

/** The step counter, and the buttons for the previous and next steps. */
function StoryButtons({ steps, stepIndex }: ScenarioStoryPosition) {
  const previousStep = steps[stepIndex - 1];
  const nextStep = steps[stepIndex + 1];
  return (
    <div className={styles.buttons}>
      <span className={styles.count}>
        <span aria-hidden="true">{scenarioStripText.stepCounter(stepIndex + 1, steps.length)}</span>
        <span className="visually-hidden">{scenarioStripText.stepCounterLabel(stepIndex + 1, steps.length)}</span>
      </span>
      <IconButton
        label={scenarioStripText.previous}
        unavailable={!previousStep}
        onClick={() => previousStep && goToStoryStep(previousStep)}
      >
        <icons.ChevronLeft />
      </IconButton>
      <IconButton
        label={scenarioStripText.next}
        unavailable={!nextStep}
        onClick={() => nextStep && goToStoryStep(nextStep)}
      >
        <icons.ChevronRight />
      </IconButton>
    </div>
  );
}

/**
 * Announces a step's note when the user steps or jumps to it. During playback, the event narration is announced
 * instead.
 */
function Announcement({ step, isOffScenario }: ScenarioStoryPosition) {
  const { playing } = useStoreFields('playing');
  const announcement =
    playing || isOffScenario || !step ? '' : [step.note, step.question?.text].filter(Boolean).join(' ');
  return (
    <p role="status" className="visually-hidden">
      {announcement}
    </p>
  );
}

type AnswerToggle = ReturnType<typeof useAnswerToggle>;

/** Tracks whether the current question's answer is shown. The next question starts with its answer hidden. */
function useAnswerToggle({ step, isOffScenario }: ScenarioStoryPosition) {
  const id = useId();
  const [revealedStep, setRevealedStep] = useState<number | null>(null);
  const question = isOffScenario ? null : (step?.question ?? null);
  const isAnswerShown = question !== null && step?.index === revealedStep;
  return {
    id,
    question,
    isAnswerShown,
    onToggle: () => setRevealedStep(isAnswerShown || !step ? null : step.index),
    /** Escape hides the answer, and takes priority over the global shortcut. */
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key !== 'Escape' || !isAnswerShown) return;
      event.stopPropagation();
      setRevealedStep(null);
    },
  };
}

function AnswerButton({ id, question, isAnswerShown, onToggle }: AnswerToggle) {
  if (!question) return null;
  return (
    <Button className={styles.answering} aria-expanded={isAnswerShown} aria-controls={id} onClick={onToggle}>
      {isAnswerShown ? scenarioStripText.hide : scenarioStripText.show}
    </Button>
  );
}

/** Lists the question's options for a show of hands. Once the answer is shown, it marks and explains each option. */
function Answers({ id, question, isAnswerShown }: AnswerToggle) {
  if (!question) return null;
  return (
    <ol
      id={id}
      className={styles.answers}
      aria-label={isAnswerShown ? scenarioStripText.answers : scenarioStripText.options}
      data-shown={isAnswerShown}
    >
      {question.answers.map(({ text, right: isCorrect, because: explanation }, i) => (
        <li key={i} data-right={isCorrect}>
          {isAnswerShown ? (
            <TickOrCross
              isCorrect={isCorrect}
              label={isCorrect ? scenarioStripText.correct : scenarioStripText.incorrect}
            />
          ) : (
            <b aria-hidden="true">{scenarioStripText.letter(i)}</b>
          )}
          <span>
            {isAnswerShown ? (
              <b>
                <SubscriptText text={text} />
              </b>
            ) : (
              <SubscriptText text={text} />
            )}{' '}
            {isAnswerShown && <SubscriptText text={explanation} />}
          </span>
        </li>
      ))}
    </ol>
  );
}
