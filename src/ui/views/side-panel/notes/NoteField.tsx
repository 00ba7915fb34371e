import { useEffect, useId, useRef, type ReactNode } from 'react';
import styles from './NotesTab.module.css';

/** A text with its label, as high as it has to be. */
export function NoteField(props: {
  readonly label: string;
  readonly value: string;
  readonly longest: number;
  /** It has the focus when it appears. */
  readonly first?: boolean;
  readonly children?: ReactNode;
  readonly onChange: (text: string) => void;
}) {
  const { label, value, longest, first = false, children, onChange } = props;
  const field = useRef<HTMLTextAreaElement>(null);
  const id = useId();
  useEffect(() => {
    if (first) field.current?.focus();
  }, [first]);
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{label}</label>
      <div className={styles.line}>
        <textarea
          ref={field}
          id={id}
          rows={1}
          value={value}
          maxLength={longest}
          // Files have such texts on one line.
          onChange={({ currentTarget }) => onChange(currentTarget.value.replaceAll('\n', ' '))}
        />
        {children}
      </div>
    </div>
  );
}
