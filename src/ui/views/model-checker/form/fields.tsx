import { type ComponentProps, type ReactNode, useId, useState } from 'react';
import { parseTypedNumber } from '../../../kit/controls/number-parser.ts';
import { formatCount } from '../../../../narration/index.ts';
import { queryFormText } from './text.ts';
import styles from './Form.module.css';

interface ParsedFieldProps extends Pick<ComponentProps<'input'>, 'className' | 'inputMode' | 'placeholder'> {
  readonly label: string;
  readonly text: string;
  /** Takes what is typed and answers '', or says why not. */
  readonly take: (text: string) => string;
}

/** What cannot be taken stays in the field beside the reason, and keeps the form from being sent. */
export function ParsedField({ label, text, take, ...input }: ParsedFieldProps) {
  const id = useId();
  const [draft, setDraft] = useState<{ readonly text: string; readonly problem: string } | null>(null);
  const problem = draft?.problem ?? '';
  return (
    <>
      <input
        {...input}
        type="text"
        autoComplete="off"
        spellCheck={false}
        aria-label={label}
        aria-invalid={problem !== ''}
        aria-describedby={problem ? id : undefined}
        value={draft?.text ?? text}
        onFocus={({ currentTarget }) => currentTarget.select()}
        onChange={({ currentTarget: { value } }) => setDraft({ text: value, problem: take(value) })}
        onBlur={() => problem === '' && setDraft(null)}
      />
      {problem && (
        <span id={id} className={styles.problem} role="alert">
          {problem}
        </span>
      )}
    </>
  );
}

interface IntegerFieldProps {
  readonly label: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  /** An empty field is Infinity. */
  readonly mayBeEmpty?: boolean;
  readonly onChange: (value: number) => void;
}

export function IntegerField({ label, value, min, max, mayBeEmpty = false, onChange }: IntegerFieldProps) {
  const take = (text: string): string => {
    const isEmpty = mayBeEmpty && ['', queryFormText.any].includes(text.trim().toLowerCase());
    const figure = parseTypedNumber(text);
    if (!isEmpty && !(Number.isInteger(figure) && figure >= min && figure <= max))
      return queryFormText.invalidNumber(label, formatCount(min), formatCount(max), mayBeEmpty);
    onChange(isEmpty ? Infinity : figure);
    return '';
  };
  return (
    <ParsedField
      label={label}
      text={value === Infinity ? '' : String(value)}
      take={take}
      className={styles.whole}
      inputMode="numeric"
      placeholder={mayBeEmpty ? queryFormText.any : ''}
    />
  );
}

export function SelectField(props: {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly children: ReactNode;
}) {
  return (
    <select
      aria-label={props.label}
      value={props.value}
      onChange={({ currentTarget }) => props.onChange(currentTarget.value)}
    >
      {props.children}
    </select>
  );
}

export const SelectOptions = ({ of }: { readonly of: readonly (readonly [value: string, label: string])[] }) =>
  of.map(([value, label]) => (
    <option key={value} value={value}>
      {label}
    </option>
  ));
