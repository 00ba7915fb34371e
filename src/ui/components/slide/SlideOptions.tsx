import { max } from 'd3';
import type { ReactNode } from 'react';
import type { AnswerOption } from '../../../formats/multiple-choice.ts';
import { questionText } from '../question/text.ts';
import { TickOrCross } from '../question/TickOrCross.tsx';
import { isListOfTerms, type OptionsLayout } from './layout.ts';
import styles from './SlideFooter.module.css';
import { SlideText } from './SlideText.tsx';
import { slideText } from './text.ts';

/** A show of hands. Its counts stay hidden until the answer is revealed, so that they don't sway the class. */
export interface SlidePoll {
  readonly handCounts: readonly number[];
  /** Makes each option a button that counts a hand. */
  readonly onCountHand?: ((option: number) => void) | undefined;
  /** Makes each option a button, for a reader who answers without a class. */
  readonly onChoose?: ((option: number) => void) | undefined;
  /** That reader's answer. */
  readonly chosenOption?: number | undefined;
  /** Renders a field for typing an option's count. */
  readonly renderCountField?: ((option: number) => ReactNode) | undefined;
}

interface Props {
  readonly choices: readonly AnswerOption[];
  readonly layout: OptionsLayout;
  readonly isRevealed: boolean;
  readonly poll: SlidePoll | undefined;
}

/** The lettered options of a question. Revealing the answer changes neither their text nor their places. */
export function SlideOptions({ choices, layout: { fontSize, widths, height }, isRevealed, poll }: Props) {
  const { handCounts = [], onCountHand, onChoose, chosenOption, renderCountField } = poll ?? {};
  const highestCount = isRevealed ? (max(handCounts) ?? 0) : 0;
  const gridTemplateColumns = widths?.map((width) => `minmax(0, ${width}fr)`).join(' ');
  return (
    <ol
      className={styles.options}
      aria-label={questionText.options}
      style={{ fontSize, gridTemplateColumns, minHeight: height }}
    >
      {choices.map((choice, i) => {
        const isCorrect = isRevealed && choice.right === true;
        const count = handCounts[i] ?? 0;
        const letter = questionText.optionLetter(i);
        return (
          <li key={i} className={styles.option} data-right={isCorrect || undefined}>
            <b className={styles.letter}>{letter}</b>{' '}
            <span className={styles.label} data-log={isListOfTerms(choice.text) || undefined}>
              {choice.detail ? (
                <>
                  <b>
                    <SlideText text={`${choice.text}.`} />
                  </b>{' '}
                  <SlideText text={choice.detail} />
                </>
              ) : (
                <SlideText text={choice.text} />
              )}
            </span>
            {onCountHand && (
              <button
                type="button"
                className={styles.cover}
                aria-label={questionText.addHand(letter)}
                title={slideText.countHand}
                // Keep a click from moving the focus, so that Enter still reveals the answer.
                onMouseDown={(event) => event.preventDefault()}
                onClick={() => onCountHand(i)}
              />
            )}
            {onChoose && (
              <button
                type="button"
                className={styles.cover}
                aria-label={slideText.choose(letter)}
                onClick={() => onChoose(i)}
              />
            )}
            {highestCount > 0 && <i className={styles.bar} style={{ width: `${(100 * count) / highestCount}%` }} />}
            <span className={styles.result}>
              {renderCountField?.(i)}
              {isCorrect && <TickOrCross isCorrect label={questionText.correct} />}
              {isRevealed && !isCorrect && i === chosenOption && (
                <TickOrCross isCorrect={false} label={questionText.yourAnswer} />
              )}
              {highestCount > 0 && (
                <b role="img" aria-label={questionText.answerCount(count)}>
                  {count}
                </b>
              )}
            </span>
          </li>
        );
      })}
    </ol>
  );
}
