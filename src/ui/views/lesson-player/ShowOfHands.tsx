/** Class polls: counting a show of hands, and displaying the results. */
import { max, sum } from 'd3';
import { useState } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { pollChoicesFor } from '../../../content/lessons/poll-choices.ts';
import { optionText } from '../../../formats/multiple-choice.ts';
import type { AnswerPrompt } from '../../../content/lessons/types.ts';
import { actions, useStore } from '../../store/index.ts';
import { VoteSteppers } from '../../components/question/VoteSteppers.tsx';
import { questionText } from '../../components/question/text.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { requestPanelFocus } from './pending-focus.ts';
import { lessonPlayerText } from './text.ts';
import cards from '../../components/question/OptionCards.module.css';
import styles from './ShowOfHands.module.css';

const NO_VOTES: readonly number[] = [];

interface PollOption {
  readonly name: string;
  /** The full text of the answer, if `name` is only its number. */
  readonly text?: string;
  readonly right: boolean;
}

/**
 * Returns the options of a poll. Multiple-choice options are named by number. If the possible answers cannot be listed,
 * the poll counts correct and incorrect answers.
 */
function usePollOptions(prompt: AnswerPrompt): readonly PollOption[] {
  const choices = pollChoicesFor(
    prompt,
    useStore((state) => state.size),
  );
  if (choices.length === 0)
    return [
      { name: questionText.right, right: true },
      { name: questionText.wrong, right: false },
    ];
  return choices.map(({ right = false, ...choice }, i) =>
    prompt.kind === 'choice' ? { name: String(i + 1), text: optionText(choice), right } : { name: choice.text, right },
  );
}

/** Lets a teacher enter the number of votes for each answer, and then reveal the results. */
export function ShowOfHands({ prompt }: { readonly prompt: AnswerPrompt }) {
  const [isOpen, setOpen] = useState(false);
  const hands = useStore((state) => state.lesson?.handCounts ?? NO_VOTES);
  const options = usePollOptions(prompt).map(({ name }) => name);
  const total = sum(hands);
  if (!isOpen && total === 0)
    return (
      <p>
        <Button look="quiet" onClick={() => setOpen(true)}>
          {lessonPlayerText.hands.ask}
        </Button>
      </p>
    );
  const reveal = () => {
    requestPanelFocus();
    actions.revealAnswer();
  };
  const clear = () => {
    options.forEach((_, i) => actions.setHandCount(i, 0));
    setOpen(false);
  };
  return (
    <section className={styles.hands} aria-label={lessonPlayerText.hands.title}>
      <h3>
        {lessonPlayerText.hands.title} <small>{lessonPlayerText.hands.how}</small>
      </h3>
      <VoteSteppers options={options} hands={hands} onSet={actions.setHandCount} />
      <p className={styles.foot}>
        <Button look="primary" unavailable={total === 0} onClick={reveal}>
          {lessonPlayerText.hands.reveal}
        </Button>
        <Button onClick={clear}>{total === 0 ? lessonPlayerText.hands.close : lessonPlayerText.hands.clear}</Button>
        <span role="status">{lessonPlayerText.hands.total(total)}</span>
      </p>
    </section>
  );
}

/** A bar chart of the votes. The correct answer has a check mark, so that it isn't identified only by color. */
export function HandsHistogram({
  prompt,
  hands,
}: {
  readonly prompt: AnswerPrompt;
  readonly hands: readonly number[];
}) {
  const total = sum(hands);
  const maxCount = max(hands) ?? 0;
  return (
    <ul className={styles.histogram} aria-label={lessonPlayerText.hands.chart}>
      {usePollOptions(prompt).map(({ name, text, right }, i) => {
        const count = hands[i] ?? 0;
        return (
          <li key={i} data-right={right || undefined}>
            <span className="visually-hidden">{lessonPlayerText.hands.bar(text ?? name, count, total, right)}</span>
            <span className={cards.number} aria-hidden="true">
              {name}
            </span>
            <span className={styles.track} aria-hidden="true">
              {text && (
                <small>
                  <SubscriptText text={text} />
                </small>
              )}
              <i style={{ width: maxCount === 0 ? 0 : `${(100 * count) / maxCount}%` }} />
            </span>
            <span className={styles.amount} aria-hidden="true">
              {count}
              {right && ' ✓'}
            </span>
          </li>
        );
      })}
    </ul>
  );
}
