import { useId, useState, type FormEvent } from 'react';
import { Button } from './Button.tsx';
import styles from './NumberField.module.css';
import { parseTypedNumber } from './number-parser.ts';

/** A form with one number input and a submit button. `onSubmit` resolves with an error message, or '' on success. */
export function NumberForm(props: {
  readonly label: string;
  readonly initialValue: number;
  readonly unit: string;
  readonly submitLabel: string;
  readonly onSubmit: (value: number) => Promise<string>;
}) {
  const id = useId();
  const [text, setText] = useState(String(props.initialValue));
  const [problem, setProblem] = useState('');
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void props.onSubmit(parseTypedNumber(text)).then(setProblem);
  };
  return (
    <form className={styles.field} onSubmit={submit}>
      <label htmlFor={id}>{props.label}</label>
      <input
        id={id}
        inputMode="decimal"
        autoComplete="off"
        value={text}
        aria-invalid={problem !== ''}
        aria-describedby={problem ? `${id}-problem` : undefined}
        onFocus={(event) => event.currentTarget.select()}
        onChange={(event) => {
          setText(event.currentTarget.value);
          setProblem('');
        }}
      />
      <span className={styles.unit}>{props.unit}</span>
      <Button variant="primary" type="submit">
        {props.submitLabel}
      </Button>
      {problem && (
        <p id={`${id}-problem`} className={styles.problem} role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}
