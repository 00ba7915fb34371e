/** Counts a show of hands on a question's slide. The class sees only the total until the answer is revealed. */
import { sum } from 'd3';
import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { questionText } from '../../components/question/text.ts';
import type { SlidePoll } from '../../components/slide/SlideOptions.tsx';
import { Button, IconButton, icons } from '../../kit/controls/index.ts';
import { actions, type OpenLesson, useStore } from '../../store/index.ts';
import styles from './projector.module.css';
import { projectorText } from './text.ts';

const MAX_DIGITS = 3;

export function useShowOfHands({ lesson, position, handCounts }: OpenLesson): SlidePoll {
  const isTyping = useStore((state) => state.isTypingHandCounts);
  useEffect(() => actions.resetHandCount(), [lesson, position.step]);
  if (position.phase !== 'asking') return { handCounts };
  if (isTyping) return { handCounts, renderCountField: (option) => <HandCountField option={option} /> };
  return { handCounts, onCountHand: actions.countHand };
}

/** The total of the counted hands, and the buttons that correct it. */
export function HandCountStatus({ handCounts }: Pick<OpenLesson, 'handCounts'>) {
  const isTyping = useStore((state) => state.isTypingHandCounts);
  // The order of the hands is forgotten when the presenter leaves the question.
  const canUndo = useStore((state) => state.countedHands.length > 0);
  const total = sum(handCounts);
  // The total stays hidden during typing, because it would reveal the first option's count.
  const message = isTyping ? projectorText.howToType : total > 0 ? questionText.answerCount(total) : '';
  return (
    <div className={styles.handCount}>
      <b role="status">{message}</b>
      {!isTyping && (
        <span className={styles.tools}>
          {canUndo && (
            <IconButton variant="headline" label={projectorText.undoHand} onClick={actions.undoLastHand}>
              <icons.Undo />
            </IconButton>
          )}
          <Button variant="headline" onClick={() => actions.setTypingHandCounts(true)}>
            {projectorText.typeCounts}
          </Button>
        </span>
      )}
    </div>
  );
}

/**
 * A masked field for one option's count. Every keystroke is stored, so the count is kept however the field loses the
 * focus. A field that stays empty keeps the hands that were already counted.
 */
function HandCountField({ option }: { readonly option: number }) {
  const field = useRef<HTMLInputElement>(null);
  const [digits, setDigits] = useState('');
  useEffect(() => {
    if (option === 0) field.current!.focus();
  }, [option]);
  const fields = () => [...field.current!.closest('ol')!.querySelectorAll('input')];

  function onKeyDown(event: KeyboardEvent): void {
    const { key } = event;
    if (!['Enter', 'Escape', 'PageDown', 'PageUp'].includes(key)) return;
    event.preventDefault();
    event.stopPropagation();
    const nextField = key === 'Enter' ? fields()[option + 1] : undefined;
    if (nextField !== undefined) return nextField.focus();
    actions.setTypingHandCounts(false);
    // Shortcuts are off in a text field, but the clicker must still work.
    if (key === 'PageDown') actions.presentNext();
    if (key === 'PageUp') actions.presentPrevious();
  }
  return (
    <input
      ref={field}
      className={styles.countField}
      aria-label={questionText.handsFor(questionText.optionLetter(option))}
      value={digits}
      inputMode="numeric"
      autoComplete="off"
      maxLength={MAX_DIGITS}
      onChange={({ target }) => {
        const typedDigits = target.value.replaceAll(/\D/g, '');
        setDigits(typedDigits);
        if (typedDigits !== digits) actions.enterHandCount(option, Number(typedDigits));
      }}
      onKeyDown={onKeyDown}
      onBlur={({ relatedTarget }) =>
        fields().some((other) => other === relatedTarget) || actions.setTypingHandCounts(false)
      }
    />
  );
}
