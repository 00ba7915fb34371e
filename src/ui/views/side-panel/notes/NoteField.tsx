import { useEffect, useId, useRef, type ReactNode } from 'react';
import styles from './NotesTab.module.css';

/** A labeled text area that grows with its content. */
export function NoteField(props: {
  readonly label: string;
  readonly value: string;
  readonly maxLength: number;
  /** Whether the field takes the focus when it mounts. */
  readonly focusOnMount?: boolean;
  readonly children?: ReactNode;
  readonly onChange: (text: string) => void;
}) {
  const { label, value, maxLength, focusOnMount = false, children, onChange } = props;
  const field = useRef<HTMLTextAreaElement>(null);
  const id = useId();
  useEffect(() => {
    if (focusOnMount) field.current?.focus();
  }, [focusOnMount]);
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{label}</label>
      <div className={styles.line}>
        <textarea
          ref={field}
          id={id}
          rows={1}
          value={value}
          maxLength={maxLength}
          // Scenario files store these texts on a single line.
          onChange={({ currentTarget }) => onChange(currentTarget.value.replaceAll('\n', ' '))}
        />
        {children}
      </div>
    </div>
  );
}
