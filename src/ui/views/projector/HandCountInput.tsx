import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import type { AnswerOption } from '../../../formats/multiple-choice.ts';
import { areShortChoices } from './choices.ts';
import { projectorText } from './text.ts';
import { actions } from '../../store/index.ts';
import styles from './question.module.css';

const MAX_DIGITS = 3;

/**
 * Asks for the vote count of each option in turn. The input is masked like a password, so that the class can't see the
 * counts.
 */
export function HandCountInput({ choices }: { readonly choices: readonly AnswerOption[] }) {
  const field = useRef<HTMLInputElement>(null);
  const [option, setOption] = useState(0);
  const [digits, setDigits] = useState('');
  useEffect(() => {
    const previousFocus = document.activeElement;
    field.current?.focus();
    // Restore the focus afterward, so that Enter reveals the answer.
    return () => (previousFocus instanceof HTMLElement ? previousFocus.focus() : undefined);
  }, []);
  const name = areShortChoices(choices) ? choices[option]!.text : projectorText.optionLetter(option);

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    if (event.key === 'Escape') return actions.setTypingHandCounts(false);
    // An empty field keeps the option's current count.
    if (digits !== '') actions.enterHandCount(option, Number(digits));
    setDigits('');
    if (option + 1 < choices.length) setOption(option + 1);
    else actions.setTypingHandCounts(false);
  };
  return (
    <label className={styles.typed}>
      {projectorText.votesFor(name)}
      <input
        ref={field}
        value={digits}
        inputMode="numeric"
        autoComplete="off"
        maxLength={MAX_DIGITS}
        onChange={({ target }) => setDigits(target.value.replace(/\D/g, ''))}
        onKeyDown={onKeyDown}
      />
      <small>{projectorText.thenPressEnter}</small>
    </label>
  );
}
