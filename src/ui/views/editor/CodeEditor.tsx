import { useEffect, useImperativeHandle, useRef, useState, type Ref } from 'react';
import { actions, type TextProblem } from '../../store/index.ts';
import { offsetOfPosition } from './template.ts';
import { editorText } from './text.ts';
import styles from './ScenarioEditor.module.css';

export interface CodeEditorHandle {
  /** Moves the caret to a position and scrolls it into view. The line and column start at 1. */
  jumpTo(line: number, column: number): void;
}

/** A text area with line numbers that highlights the lines that have problems. */
export function CodeEditor(props: {
  readonly text: string;
  readonly problems: readonly TextProblem[];
  readonly handle: Ref<CodeEditorHandle>;
  readonly describedBy: string;
  readonly onChange: (text: string) => void;
}) {
  const { text, problems, handle, describedBy, onChange } = props;
  const textArea = useRef<HTMLTextAreaElement>(null);
  const backdrop = useRef<HTMLDivElement>(null);
  useImperativeHandle(handle, () => ({
    jumpTo(line, column) {
      const element = textArea.current!;
      const offset = offsetOfPosition(element.value, line, column);
      element.focus();
      element.setSelectionRange(offset, offset);
      const lineHeight = Number.parseFloat(getComputedStyle(element).lineHeight);
      element.scrollTop = Math.max(0, (line - 1) * lineHeight - element.clientHeight / 2);
      element.scrollLeft = 0;
    },
  }));
  const syncScroll = () => {
    backdrop.current!.style.transform = `translateY(${-textArea.current!.scrollTop}px)`;
  };
  const lineCount = text.split('\n').length;
  const problemLines = new Set(problems.map(({ line }) => line).filter((line) => line > 0 && line <= lineCount));
  return (
    <div className={styles.code}>
      <div className={styles.clip} aria-hidden="true" data-scrolls>
        <div ref={backdrop} className={styles.backdrop}>
          {[...problemLines].map((line) => (
            <span key={line} className={styles.mark} style={{ top: `calc(var(--line-height) * ${line - 1})` }} />
          ))}
          <pre className={styles.numbers}>{Array.from({ length: lineCount }, (_, i) => i + 1).join('\n')}</pre>
        </div>
      </div>
      <textarea
        ref={textArea}
        className={styles.text}
        aria-label={editorText.sourceLabel}
        aria-describedby={describedBy}
        aria-invalid={problems.length > 0}
        wrap="off"
        spellCheck={false}
        autoComplete="off"
        autoCapitalize="off"
        autoCorrect="off"
        value={text}
        onChange={({ currentTarget }) => onChange(currentTarget.value)}
        onScroll={syncScroll}
      />
    </div>
  );
}

const VALIDATION_DEBOUNCE_MS = 250;

/** Validates the text of a scenario file and returns its problems, or null while validation is pending. */
export function useProblems(text: string | null): readonly TextProblem[] | null {
  const [result, setResult] = useState<{ text: string; problems: readonly TextProblem[] } | null>(null);
  useEffect(() => {
    if (text === null) return;
    let isCurrent = true;
    const timer = setTimeout(() => {
      actions.checkScenario(text).then(
        (problems) => isCurrent && setResult({ text, problems }),
        () => undefined,
      );
    }, VALIDATION_DEBOUNCE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [text]);
  return result !== null && result.text === text ? result.problems : null;
}

/** The validation status and the list of problems. */
export function Problems(props: {
  /** Null while validation is pending. */
  readonly problems: readonly TextProblem[] | null;
  readonly id: string;
  readonly onJump: JumpToPosition;
}) {
  const { problems, id, onJump } = props;
  return (
    <section className={styles.part} aria-labelledby={`${id}-head`}>
      <h2 id={`${id}-head`}>{editorText.problems}</h2>
      <p id={id} role="status" data-tone={problemsTone(problems)}>
        {problems === null
          ? editorText.checking
          : problems.length === 0
            ? editorText.valid
            : editorText.problemCount(problems.length)}
      </p>
      <ProblemList problems={problems ?? []} onJump={onJump} />
    </section>
  );
}

export type JumpToPosition = (line: number, column: number) => void;

/** The line number of a problem that concerns the whole file. */
const WHOLE_FILE = 0;

/** Clicking a problem moves the caret to its position in the text. */
export function ProblemList({
  problems,
  onJump,
}: {
  readonly problems: readonly TextProblem[];
  readonly onJump: JumpToPosition;
}) {
  return (
    <ol className={styles.problems}>
      {problems.map(({ line, column, path, problem }) => (
        <li key={`${line}:${column}:${path}:${problem}`}>
          <button type="button" onClick={() => onJump(Math.max(1, line), Math.max(1, column))}>
            <b>{line === WHOLE_FILE ? editorText.wholeFile : editorText.position(line, column)}</b>
            {path !== '' && <code>{path}</code>}
            <span>{problem}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}

/** Returns the tone of the status message for a list of problems, or undefined while the list is unknown. */
export const problemsTone = (problems: readonly unknown[] | null): 'good' | 'problem' | undefined =>
  problems === null ? undefined : problems.length === 0 ? 'good' : 'problem';
