/** Form fields for client operations and for the clients' network links. */
import { useId } from 'react';
import styles from './clients.module.css';

export function TextInput(props: {
  label: string;
  value: string;
  invalid: boolean;
  problemId: string;
  onChange: (text: string) => void;
}) {
  const id = useId();
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{props.label}</label>
      <input
        id={id}
        value={props.value}
        autoComplete="off"
        spellCheck={false}
        aria-invalid={props.invalid}
        aria-describedby={props.invalid ? props.problemId : undefined}
        onChange={(event) => props.onChange(event.currentTarget.value)}
      />
    </div>
  );
}

interface IdSelectProps {
  readonly label: string;
  readonly value: number;
  readonly choices: readonly (readonly [value: number, label: string])[];
  readonly describedBy?: string | undefined;
  readonly onChange: (value: number) => void;
}

/** A dropdown for choosing a server or a client by id. */
export function IdSelect({ label, value, choices, describedBy, onChange }: IdSelectProps) {
  const id = useId();
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{label}</label>
      <select
        id={id}
        value={value}
        aria-describedby={describedBy}
        onChange={(event) => onChange(Number(event.currentTarget.value))}
      >
        {choices.map(([number, name]) => (
          <option key={number} value={number}>
            {name}
          </option>
        ))}
      </select>
    </div>
  );
}
