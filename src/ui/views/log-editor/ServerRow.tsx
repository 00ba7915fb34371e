import { type ClipboardEvent, type KeyboardEvent, type MouseEvent, useRef, useState } from 'react';
import { markInitialFocus } from '../../kit/focus/initial-focus.ts';
import { Button, ToggleGroup } from '../../kit/controls/index.ts';
import { RoleGlyph } from '../../kit/glyphs/index.ts';
import { MAX_TYPED_TERM } from '../../../narration/log-text.ts';
import type { ServerLog, EntrySafetyRange } from '../../../narration/safety/impossible-logs.ts';
import { DraftCell } from './DraftCell.tsx';
import type { DraftProblem, DraftRow } from './draft.ts';
import { logEditorText } from './text.ts';
import styles from './LogEditor.module.css';

interface Props {
  readonly row: DraftRow;
  readonly holder: ServerLog;
  readonly stretches: readonly EntrySafetyRange[];
  /** Entries before this index are not drawn. */
  readonly firstIndex: number;
  readonly problem: DraftProblem | undefined;
  /** How an ambiguous text was read, or ''. */
  readonly note: string;
  readonly onChange: (changes: Partial<DraftRow>) => void;
  /** Returns false to let the field insert the text. */
  readonly onPaste: (text: string, replacesField: boolean) => boolean;
}

const STATES = [
  { value: 'up', label: logEditorText.up },
  { value: 'down', label: logEditorText.down },
] as const;

/** One server: its log to type and to see, its term, and whether it is down. */
export function ServerRow({ row, holder, stretches, firstIndex, problem, note, onChange, onPaste }: Props) {
  const { id, currentTerm, log } = holder;
  const sentenceId = `problem-${id}`;
  const sentence = problem?.text ?? note;
  const paste = (event: ClipboardEvent<HTMLInputElement>) => {
    const { selectionStart, selectionEnd, value } = event.currentTarget;
    const replacesField = selectionStart === 0 && selectionEnd === value.length;
    if (onPaste(event.clipboardData.getData('text'), replacesField)) event.preventDefault();
  };
  /** What is typed takes the place of an example's log. Whoever wants to change a part of it presses once more. */
  const pressed = useRef(false);
  const press = ({ currentTarget: field }: MouseEvent<HTMLInputElement>) => {
    if (row.isExample && !pressed.current && field.selectionStart === field.selectionEnd) field.select();
    pressed.current = true;
  };
  return (
    <li className={styles.row} aria-label={`S${id}`}>
      <span className={styles.name}>
        <RoleGlyph role="follower" status={row.down ? 'down' : 'up'} term={currentTerm} size={24} />S{id}
      </span>
      <input
        className={styles.log}
        data-log
        ref={id === 1 ? markInitialFocus : undefined}
        aria-label={logEditorText.logOf(id)}
        aria-invalid={problem !== undefined}
        aria-describedby={sentence ? sentenceId : undefined}
        value={row.text}
        autoComplete="off"
        spellCheck={false}
        onFocus={({ currentTarget }) => {
          pressed.current = false;
          if (row.isExample) currentTarget.select();
        }}
        onClick={press}
        onChange={(event) => onChange({ text: event.currentTarget.value, isExample: false })}
        onPaste={paste}
      />
      <span className={styles.cells} aria-hidden="true">
        {log.slice(firstIndex - 1).map((term, i) => (
          <DraftCell
            key={i}
            term={term}
            stretch={stretchAt(stretches, id, firstIndex + i)}
            wrong={problem?.index === firstIndex + i}
          />
        ))}
      </span>
      <TermField id={id} term={currentTerm} onChange={(term) => onChange({ term })} />
      <ToggleGroup
        className={styles.state}
        label={logEditorText.stateOf(id)}
        choices={STATES}
        value={row.down ? 'down' : 'up'}
        onChange={(state) => onChange({ down: state === 'down' })}
      />
      <p id={sentenceId} className={styles.problem} data-invalid={problem !== undefined}>
        {sentence}
      </p>
    </li>
  );
}

const stretchAt = (stretches: readonly EntrySafetyRange[], id: number, index: number) =>
  stretches.find(({ first, last, holders }) => first <= index && index <= last && holders.includes(id));

/** Arrows and buttons change it by one; an empty field stands for the latest term of all logs. */
function TermField(props: {
  readonly id: number;
  readonly term: number;
  readonly onChange: (term: number | null) => void;
}) {
  const { id, term, onChange } = props;
  /** While it is typed. */
  const [typed, setTyped] = useState<string | null>(null);
  const turn = (by: number) => {
    setTyped(null);
    onChange(Math.min(MAX_TYPED_TERM, Math.max(0, term + by)));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    turn(event.key === 'ArrowUp' ? 1 : -1);
  };
  return (
    <span className={styles.term}>
      <span className={styles.termLabel} aria-hidden="true">
        {logEditorText.currentTerm}
      </span>
      <Button tabIndex={-1} aria-label={logEditorText.lower(id)} onClick={() => turn(-1)}>
        −
      </Button>
      <input
        role="spinbutton"
        aria-label={logEditorText.termOf(id)}
        aria-valuenow={term}
        aria-valuemin={0}
        aria-valuemax={MAX_TYPED_TERM}
        inputMode="numeric"
        autoComplete="off"
        value={typed ?? String(term)}
        onFocus={(event) => event.currentTarget.select()}
        onBlur={() => setTyped(null)}
        onKeyDown={onKeyDown}
        onChange={(event) => {
          const text = event.currentTarget.value;
          if (!/^\d{0,2}$/.test(text)) return;
          setTyped(text);
          onChange(text === '' ? null : Number(text));
        }}
      />
      <Button tabIndex={-1} aria-label={logEditorText.raise(id)} onClick={() => turn(1)}>
        +
      </Button>
    </span>
  );
}
