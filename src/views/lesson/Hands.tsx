/** Counting hands in a class, and what comes of it. */
import { max, sum } from 'd3';
import { useState } from 'react';
import { Button } from '../../design/controls/index.ts';
import { choicesOf, optionText } from '../../lessons/choices.ts';
import type { Prompt } from '../../lessons/types.ts';
import { actions, useStore } from '../../store/index.ts';
import { Steppers } from '../../components/question/Steppers.tsx';
import { words as asking } from '../../components/question/words.ts';
import { markPressed } from './pressed.ts';
import { words } from './words.ts';
import cards from '../../components/question/OptionCards.module.css';
import styles from './Hands.module.css';

const NONE: readonly number[] = [];

interface Raised {
  readonly name: string;
  /** The answer itself, where its short name does not say it. */
  readonly text?: string;
  readonly right: boolean;
}

/** For what hands are counted: options by their numbers, else the answers; where none can be listed who was right. */
function useRaised(prompt: Prompt): readonly Raised[] {
  const choices = choicesOf(
    prompt,
    useStore((state) => state.size),
  );
  if (choices.length === 0)
    return [
      { name: asking.right, right: true },
      { name: asking.wrong, right: false },
    ];
  return choices.map(({ right, ...choice }, i) =>
    prompt.kind === 'choice' ? { name: String(i + 1), text: optionText(choice), right } : { name: choice.text, right },
  );
}

/** For whoever asks a class: hands for each answer, seen by nobody else until they are revealed. */
export function Hands({ prompt }: { readonly prompt: Prompt }) {
  const [open, setOpen] = useState(false);
  const hands = useStore((state) => state.lesson?.hands ?? NONE);
  const options = useRaised(prompt).map(({ name }) => name);
  const total = sum(hands);
  if (!open && total === 0)
    return (
      <p>
        <Button look="quiet" onClick={() => setOpen(true)}>
          {words.hands.ask}
        </Button>
      </p>
    );
  const reveal = () => {
    markPressed();
    actions.reveal();
  };
  const clear = () => {
    options.forEach((_, i) => actions.setHands(i, 0));
    setOpen(false);
  };
  return (
    <section className={styles.hands} aria-label={words.hands.title}>
      <h3>
        {words.hands.title} <small>{words.hands.how}</small>
      </h3>
      <Steppers options={options} hands={hands} onSet={actions.setHands} />
      <p className={styles.foot}>
        <Button look="primary" unavailable={total === 0} onClick={reveal}>
          {words.hands.reveal}
        </Button>
        <Button onClick={clear}>{total === 0 ? words.hands.fold : words.hands.clear}</Button>
        <span role="status">{words.hands.total(total)}</span>
      </p>
    </section>
  );
}

/** How many chose what, shown when it is revealed; what is right is marked by a tick, not by colour alone. */
export function Histogram({ prompt, hands }: { readonly prompt: Prompt; readonly hands: readonly number[] }) {
  const total = sum(hands);
  const most = max(hands) ?? 0;
  return (
    <ul className={styles.histogram} aria-label={words.hands.chart}>
      {useRaised(prompt).map(({ name, text, right }, i) => {
        const count = hands[i] ?? 0;
        return (
          <li key={i} data-right={right || undefined}>
            <span className="visually-hidden">{words.hands.bar(text ?? name, count, total, right)}</span>
            <span className={cards.number} aria-hidden="true">
              {name}
            </span>
            <span className={styles.track} aria-hidden="true">
              {text && <small>{text}</small>}
              <i style={{ width: most === 0 ? 0 : `${(100 * count) / most}%` }} />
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
