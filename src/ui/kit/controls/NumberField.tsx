import { useId, useState } from 'react';
import styles from './NumberField.module.css';
import { parseTypedNumber } from './number-parser.ts';

/**
 * A number input that commits on Enter or blur. `onCommit` returns an error message to show next to the field, or '' on
 * success. It receives NaN if the text isn't a number.
 */
export function NumberField(props: {
  readonly label: string;
  /** Whether to hide the label visually, because nearby text already names the field. */
  readonly hidesLabel?: boolean;
  readonly value: number;
  readonly unit?: string;
  /** Replaces `parseTypedNumber`, for a unit that it doesn't know. */
  readonly parse?: (text: string) => number;
  readonly onCommit: (value: number) => string | Promise<string>;
}) {
  const id = useId();
  const [draft, setDraft] = useState<string | null>(null);
  const [problem, setProblem] = useState('');

  const commit = async () => {
    if (draft === null) return;
    const error = await props.onCommit((props.parse ?? parseTypedNumber)(draft));
    setProblem(error);
    if (error === '') setDraft(null);
  };
  return (
    <div className={styles.field}>
      <label htmlFor={id} className={props.hidesLabel ? 'visually-hidden' : undefined}>
        {props.label}
      </label>
      <input
        id={id}
        inputMode="decimal"
        autoComplete="off"
        value={draft ?? String(props.value)}
        aria-invalid={problem !== ''}
        aria-describedby={problem ? `${id}-problem` : undefined}
        onFocus={(event) => event.currentTarget.select()}
        onChange={(event) => {
          setDraft(event.currentTarget.value);
          setProblem('');
        }}
        onBlur={() => void commit()}
        onKeyDown={(event) => {
          if (event.key === 'Enter') void commit();
          if (event.key !== 'Escape') return;
          setDraft(null);
          setProblem('');
        }}
      />
      {props.unit && <span className={styles.unit}>{props.unit}</span>}
      {problem && (
        <p id={`${id}-problem`} className={styles.problem} role="alert">
          {problem}
        </p>
      )}
    </div>
  );
}
