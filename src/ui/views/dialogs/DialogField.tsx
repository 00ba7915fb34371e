import { useId, type ComponentProps, useEffect, useRef, useState } from 'react';
import { markInitialFocus } from '../../kit/focus/initial-focus.ts';
import { Button } from '../../kit/controls/index.ts';
import { dialogText } from './text.ts';
import styles from './dialogs.module.css';

interface FieldProps extends Omit<ComponentProps<'input'>, 'id' | 'onChange' | 'autoFocus'> {
  readonly label: string;
  readonly note?: string;
  /** Why what stands in it cannot be taken; '' = it can. */
  readonly problem?: string;
  /** It has the focus when the dialog opens. */
  readonly first?: boolean;
  readonly onChange: (text: string) => void;
}

/** A line of text with its label; what is wrong with it stands below it. */
export function DialogField({ label, note = '', problem = '', first = false, onChange, ...input }: FieldProps) {
  const id = useId();
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{label}</label>
      <input
        {...input}
        ref={first ? markInitialFocus : undefined}
        id={id}
        autoComplete="off"
        spellCheck={false}
        aria-invalid={problem !== ''}
        aria-describedby={`${id}-note`}
        onChange={(event) => onChange(event.currentTarget.value)}
      />
      <p id={`${id}-note`} className={problem ? styles.problem : styles.note} role={problem ? 'alert' : undefined}>
        {problem || note}
      </p>
    </div>
  );
}

/** As long as a name of a branch may be. */
const LONGEST = 60;

/** One line that the reader may write to a thing of a list. */
export function NoteForm(props: {
  readonly label: string;
  readonly initial: string;
  /** In a popup, which gives the focus itself. */
  readonly inPopup?: boolean;
  readonly onDone: (text: string) => void;
  readonly onCancel: () => void;
}) {
  const [text, setText] = useState(props.initial);
  const form = useRef<HTMLFormElement>(null);
  const { inPopup = false } = props;
  useEffect(() => {
    if (!inPopup) form.current?.querySelector('input')?.focus();
  }, [inPopup]);
  return (
    <form
      ref={form}
      className={styles.noteForm}
      onSubmit={(event) => {
        event.preventDefault();
        props.onDone(text.trim());
      }}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        // It closes the line, not the dialog around it.
        event.preventDefault();
        props.onCancel();
      }}
    >
      <DialogField
        label={props.label}
        value={text}
        maxLength={LONGEST}
        onFocus={(event) => event.currentTarget.select()}
        onChange={setText}
      />
      <Button look="primary" type="submit">
        {dialogText.save}
      </Button>
    </form>
  );
}
