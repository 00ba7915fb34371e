/** Class polls: counting a show of hands, and displaying the results. */
import { max, sum } from 'd3';
import { useState } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { pollChoicesFor } from '../../../content/lessons/poll-choices.ts';
import { optionText } from '../../../formats/multiple-choice.ts';
import type { AnswerPrompt } from '../../../content/lessons/types.ts';
import { actions, selectShowsTeacherTools, useStore } from '../../store/index.ts';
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
  readonly isCorrect: boolean;
}

/**
 * Returns the options of a poll. Multiple-choice options are named by number. If the possible answers cannot be listed,
 * the poll counts correct and incorrect answers.
 */
function usePollOptions(prompt: AnswerPrompt): readonly PollOption[] {
  const choices = pollChoicesFor(
    prompt,
    useStore((state) => state.serverCount),
  );
  if (choices.length === 0)
    return [
      { name: questionText.correct, isCorrect: true },
      { name: questionText.incorrect, isCorrect: false },
    ];
  return choices.map(({ right: isCorrect = false, ...choice }, i) =>
    prompt.kind === 'choice'
      ? { name: String(i + 1), text: optionText(choice), isCorrect }
      : { name: choice.text, isCorrect },
  );
}

/** Lets a teacher enter the number of votes for each answer, and then reveal the results. */
export function ShowOfHands({ prompt }: { readonly prompt: AnswerPrompt }) {
  const [isOpen, setOpen] = useState(false);
  const handCounts = useStore((state) => state.lesson?.handCounts ?? NO_VOTES);
  const options = usePollOptions(prompt).map(({ name }) => name);
  const showsTeacherTools = useStore(selectShowsTeacherTools);
  const total = sum(handCounts);
  if (!isOpen && total === 0)
    return (
      showsTeacherTools && (
        <p>
          <Button variant="quiet" onClick={() => setOpen(true)}>
            {lessonPlayerText.poll.ask}
          </Button>
        </p>
      )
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
    <section className={styles.hands} aria-label={lessonPlayerText.poll.title}>
      <h3>
        {lessonPlayerText.poll.title} <small>{lessonPlayerText.poll.instructions}</small>
      </h3>
      <VoteSteppers options={options} voteCounts={handCounts} onCountChange={actions.setHandCount} />
      <p className={styles.foot}>
        <Button variant="primary" unavailable={total === 0} onClick={reveal}>
          {lessonPlayerText.poll.reveal}
        </Button>
        <Button onClick={clear}>{total === 0 ? lessonPlayerText.poll.close : lessonPlayerText.poll.clear}</Button>
        <span role="status">{lessonPlayerText.poll.total(total)}</span>
      </p>
    </section>
  );
}

/** A bar chart of the votes. The correct answer has a check mark, so that it isn't identified only by color. */
export function HandsHistogram({
  prompt,
  handCounts,
}: {
  readonly prompt: AnswerPrompt;
  readonly handCounts: readonly number[];
}) {
  const total = sum(handCounts);
  const maxCount = max(handCounts) ?? 0;
  return (
    <ul className={styles.histogram} aria-label={lessonPlayerText.poll.chart}>
      {usePollOptions(prompt).map(({ name, text, isCorrect }, i) => {
        const count = handCounts[i] ?? 0;
        return (
          <li key={i} data-right={isCorrect || undefined}>
            <span className="visually-hidden">{lessonPlayerText.poll.bar(text ?? name, count, total, isCorrect)}</span>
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
              {isCorrect && ' ✓'}
            </span>
          </li>
        );
      })}
    </ul>
  );
}
