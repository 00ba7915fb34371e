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
 * Above the stage: what runs, and what there is to see now. What there is to choose from at a question stands below and
 * covers nothing of what is asked about.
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
            aria-label={scenarioStripText.countName(story.at + 1, story.steps.length)}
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

/** The same on a phone, in the sheet below the timeline. */
export function ScenarioSheet() {
  const story = useScenarioStory();
  const answers = useAnswerToggle(story);
  const tells = story.steps.length > 0;
  return (
    <section className={styles.sheet} aria-label={scenarioStripText.region} onKeyDown={answers.onKeyDown}>
      <div className={styles.head}>
        <Title />
        {tells && <StoryButtons {...story} />}
      </div>
      {tells && <StoryText {...story} />}
      <Answers {...answers} />
      <AnswerButton {...answers} />
      <DisabledRuleChip />
      <OptionsChip />
      <Announcement {...story} />
    </section>
  );
}

/** What runs here: "Figure 8", "Scenario 8 · 5 servers". */
function Title() {
  const { scenario, size } = useStoreFields('scenario', 'size');
  const number = useNumber(scenario?.name ?? '');
  return (
    <div className={styles.title}>
      <b>
        <SubscriptText text={scenario?.title ?? ''} />
      </b>
      <span>{scenarioStripText.facts(number, size)}</span>
    </div>
  );
}

/** Of a scenario in the library; 0 for one that is not in it, and until that is known. */
function useNumber(name: string): number {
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

/** What there is to see at this step, and what is asked; on a branch of the reader's own, the way back. */
function StoryText({ step, steps, left, replayed }: ScenarioStoryPosition) {
  if (left)
    return (
      <div className={styles.left}>
        <p>{scenarioStripText.left}</p>
        <Button onClick={() => returnToStory(step ?? steps[0]!)}>{scenarioStripText.back}</Button>
      </div>
    );
  if (!step) return <p className={styles.quiet}>{scenarioStripText.notYet(steps.length)}</p>;
  return (
    <p>
      {replayed && <span className={styles.quiet}>{scenarioStripText.replayed} </span>}
      <SubscriptText text={step.note} />{' '}
      {step.question && (
        <b>
          <SubscriptText text={step.question.text} />
        </b>
      )}
    </p>
  );
}

/** "3 of 9", one back, one on. */
function StoryButtons({ steps, at }: ScenarioStoryPosition) {
  const before = steps[at - 1];
  const after = steps[at + 1];
  return (
    <div className={styles.buttons}>
      <span className={styles.count}>
        <span aria-hidden="true">{scenarioStripText.count(at + 1, steps.length)}</span>
        <span className="visually-hidden">{scenarioStripText.countName(at + 1, steps.length)}</span>
      </span>
      <IconButton
        label={scenarioStripText.previous}
        unavailable={!before}
        onClick={() => before && goToStoryStep(before)}
      >
        <icons.Left />
      </IconButton>
      <IconButton label={scenarioStripText.next} unavailable={!after} onClick={() => after && goToStoryStep(after)}>
        <icons.Right />
      </IconButton>
    </div>
  );
}

/** Says a step's note when the reader has stepped or jumped to it; while time goes on the narration has the word. */
function Announcement({ step, left }: ScenarioStoryPosition) {
  const { playing } = useStoreFields('playing');
  const said = playing || left || !step ? '' : [step.note, step.question?.text].filter(Boolean).join(' ');
  return (
    <p role="status" className="visually-hidden">
      {said}
    </p>
  );
}

type Answering = ReturnType<typeof useAnswerToggle>;

/** Whether the question that stands is answered on the page; the next question is not. */
function useAnswerToggle({ step, left }: ScenarioStoryPosition) {
  const id = useId();
  const [answered, setAnswered] = useState<number | null>(null);
  const question = left ? null : (step?.question ?? null);
  const shown = question !== null && step?.index === answered;
  return {
    id,
    question,
    shown,
    onToggle: () => setAnswered(shown || !step ? null : step.index),
    /** Escape hides the answer first. */
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key !== 'Escape' || !shown) return;
      event.stopPropagation();
      setAnswered(null);
    },
  };
}

function AnswerButton({ id, question, shown, onToggle }: Answering) {
  if (!question) return null;
  return (
    <Button className={styles.answering} aria-expanded={shown} aria-controls={id} onClick={onToggle}>
      {shown ? scenarioStripText.hide : scenarioStripText.show}
    </Button>
  );
}

/** What there is to choose from, for a count of hands; which of it is right, and why, once that is asked for. */
function Answers({ id, question, shown }: Answering) {
  if (!question) return null;
  return (
    <ol
      id={id}
      className={styles.answers}
      aria-label={shown ? scenarioStripText.answers : scenarioStripText.options}
      data-shown={shown}
    >
      {question.answers.map(({ text, right, because }, i) => (
        <li key={i} data-right={right}>
          {shown ? (
            <TickOrCross right={right} label={right ? scenarioStripText.right : scenarioStripText.wrong} />
          ) : (
            <b aria-hidden="true">{scenarioStripText.letter(i)}</b>
          )}
          <span>
            {shown ? (
              <b>
                <SubscriptText text={text} />
              </b>
            ) : (
              <SubscriptText text={text} />
            )}{' '}
            {shown && <SubscriptText text={because} />}
          </span>
        </li>
      ))}
    </ol>
  );
}
