import { useId } from 'react';
import type { AnswerOption } from '../../../formats/multiple-choice.ts';
import { Prose } from '../text/Prose.tsx';
import { questionText } from './text.ts';
import styles from './OptionCards.module.css';

interface Props {
  readonly options: readonly AnswerOption[];
  /** The index of the chosen option, or -1 if there is none yet. */
  readonly chosenIndex: number;
  /** Whether to label the options with letters, as a presentation does. The keyboard shortcuts are still numbers. */
  readonly usesLetters?: boolean;
  readonly onChoose: (option: number) => void;
}

/** Numbered options as radio buttons. Each number is also the option's keyboard shortcut. */
export function OptionCards({ options, chosenIndex, usesLetters = false, onChoose }: Props) {
  const name = useId();
  return (
    <fieldset className={styles.options}>
      <legend className="visually-hidden">{questionText.options}</legend>
      {options.map((option, i) => (
        <label key={i} className={styles.option} data-chosen={i === chosenIndex || undefined}>
          <input type="radio" name={name} checked={i === chosenIndex} onChange={() => onChoose(i)} />
          <NumberedOption number={usesLetters ? questionText.optionLetter(i) : i + 1} {...option} />
          {i === chosenIndex && (
            <span className={styles.pick} aria-hidden="true">
              {questionText.yourAnswer}
            </span>
          )}
        </label>
      ))}
    </fieldset>
  );
}

/** Options for a question about what the student just saw. A click submits the answer immediately. */
export function OptionButtons({ options, onChoose }: Omit<Props, 'chosenIndex' | 'usesLetters'>) {
  return (
    <ul className={styles.options} aria-label={questionText.options}>
      {options.map(({ text }, i) => (
        <li key={i}>
          <button type="button" className={styles.option} onClick={() => onChoose(i)}>
            <NumberedOption number={i + 1} text={text} />
          </button>
        </li>
      ))}
    </ul>
  );
}

function NumberedOption({ number, text, detail }: AnswerOption & { readonly number: number | string }) {
  return (
    <>
      <span className={styles.number} aria-hidden="true">
        {number}
      </span>
      <span className={styles.text}>
        <b>
          <Prose text={text} isInsideControl />
        </b>
        {detail && (
          <small>
            <Prose text={detail} isInsideControl />
          </small>
        )}
      </span>
    </>
  );
}
