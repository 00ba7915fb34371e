import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import type { AnswerOption } from '../../../formats/multiple-choice.ts';
import { areShortChoices } from './choices.ts';
import { projectorText } from './text.ts';
import { actions } from '../../store/index.ts';
import styles from './question.module.css';

const DIGITS = 3;

/** The hands of one answer after the other, as a number. The class does not see it: it is hidden like a password. */
export function HandCountInput({ choices }: { readonly choices: readonly AnswerOption[] }) {
  const field = useRef<HTMLInputElement>(null);
  const [option, setOption] = useState(0);
  const [digits, setDigits] = useState('');
  useEffect(() => {
    const before = document.activeElement;
    field.current?.focus();
    // The next Enter reveals: it must find the focus where it was.
    return () => (before instanceof HTMLElement ? before.focus() : undefined);
  }, []);
  const name = areShortChoices(choices) ? choices[option]!.text : projectorText.letter(option);

  const press = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    if (event.key === 'Escape') return actions.setTypingHands(false);
    // Nothing typed leaves the answer as it was counted.
    if (digits !== '') actions.enterHandCount(option, Number(digits));
    setDigits('');
    if (option + 1 < choices.length) setOption(option + 1);
    else actions.setTypingHands(false);
  };
  return (
    <label className={styles.typed}>
      {projectorText.typed(name)}
      <input
        ref={field}
        value={digits}
        inputMode="numeric"
        autoComplete="off"
        maxLength={DIGITS}
        onChange={({ target }) => setDigits(target.value.replace(/\D/g, ''))}
        onKeyDown={press}
      />
      <small>{projectorText.typedThen}</small>
    </label>
  );
}
