import { Button } from '../../kit/controls/index.ts';
import { questionText } from './text.ts';
import cards from './OptionCards.module.css';
import styles from './VoteSteppers.module.css';

interface Props {
  /** What the hands are raised for, by its short name: "1", "S3". */
  readonly options: readonly string[];
  readonly hands: readonly number[];
  readonly onSet: (option: number, count: number) => void;
}

/** More hands than this are in no hall. */
const MAX_HANDS = 9999;

/** A count for each option, tapped or typed. */
export function VoteSteppers({ options, hands, onSet }: Props) {
  const set = (option: number, count: number) => onSet(option, Math.max(0, Math.min(MAX_HANDS, count)));
  return (
    <ul className={styles.steppers}>
      {options.map((option, i) => {
        const count = hands[i] ?? 0;
        return (
          <li key={i}>
            <span className={cards.number} aria-hidden="true">
              {option}
            </span>
            <Button aria-label={questionText.less(option)} unavailable={count === 0} onClick={() => set(i, count - 1)}>
              −
            </Button>
            <input
              inputMode="numeric"
              autoComplete="off"
              aria-label={questionText.handsFor(option)}
              value={count}
              onFocus={({ currentTarget }) => currentTarget.select()}
              onChange={({ currentTarget }) => set(i, Number(currentTarget.value.replaceAll(/\D/g, '')))}
            />
            <Button aria-label={questionText.more(option)} onClick={() => set(i, count + 1)}>
              +
            </Button>
          </li>
        );
      })}
    </ul>
  );
}
