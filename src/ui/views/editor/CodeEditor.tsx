import { useEffect, useImperativeHandle, useRef, useState, type Ref } from 'react';
import { actions, type TextProblem } from '../../store/index.ts';
import { offsetOfPosition } from './template.ts';
import { editorText } from './text.ts';
import styles from './ScenarioEditor.module.css';

export interface CodeEditorHandle {
  /** Puts the caret there and brings it into sight. Both from 1. */
  jumpTo(line: number, column: number): void;
}

/** Text with the numbers of its lines; those with a problem are marked. */
export function CodeEditor(props: {
  readonly text: string;
  readonly problems: readonly TextProblem[];
  readonly handle: Ref<CodeEditorHandle>;
  readonly describedBy: string;
  readonly onWrite: (text: string) => void;
}) {
  const { text, problems, handle, describedBy, onWrite } = props;
  const area = useRef<HTMLTextAreaElement>(null);
  const behind = useRef<HTMLDivElement>(null);
  useImperativeHandle(handle, () => ({
    jumpTo(line, column) {
      const element = area.current!;
      const offset = offsetOfPosition(element.value, line, column);
      element.focus();
      element.setSelectionRange(offset, offset);
      const height = Number.parseFloat(getComputedStyle(element).lineHeight);
      element.scrollTop = Math.max(0, (line - 1) * height - element.clientHeight / 2);
      element.scrollLeft = 0;
    },
  }));
  const follow = () => {
    behind.current!.style.transform = `translateY(${-area.current!.scrollTop}px)`;
  };
  const lines = text.split('\n').length;
  const marked = new Set(problems.map(({ line }) => line).filter((line) => line > 0 && line <= lines));
  return (
    <div className={styles.code}>
      <div className={styles.clip} aria-hidden="true">
        <div ref={behind} className={styles.behind}>
          {[...marked].map((line) => (
            <span key={line} className={styles.mark} style={{ top: `calc(var(--line-height) * ${line - 1})` }} />
          ))}
          <pre className={styles.numbers}>{Array.from({ length: lines }, (_, i) => i + 1).join('\n')}</pre>
        </div>
      </div>
      <textarea
        ref={area}
        className={styles.text}
        aria-label={editorText.text}
        aria-describedby={describedBy}
        aria-invalid={problems.length > 0}
        wrap="off"
        spellCheck={false}
        autoComplete="off"
        autoCapitalize="off"
        autoCorrect="off"
        value={text}
        onChange={({ currentTarget }) => onWrite(currentTarget.value)}
        onScroll={follow}
      />
    </div>
  );
}

/** Milliseconds without a key until the text is read. */
const PAUSE = 250;

/** What is wrong with the text; null while it is not known. */
export function useProblems(text: string | null): readonly TextProblem[] | null {
  const [read, setRead] = useState<{ text: string; problems: readonly TextProblem[] } | null>(null);
  useEffect(() => {
    if (text === null) return;
    let wanted = true;
    const timer = setTimeout(() => {
      actions.checkScenario(text).then(
        (problems) => wanted && setRead({ text, problems }),
        () => undefined,
      );
    }, PAUSE);
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [text]);
  return read !== null && read.text === text ? read.problems : null;
}

/** What is wrong with the text; each leads to its place. */
export function Problems(props: {
  /** Null while the text is read. */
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
            : editorText.countOf(problems.length)}
      </p>
      <ProblemList problems={problems ?? []} onJump={onJump} />
    </section>
  );
}

export type JumpToPosition = (line: number, column: number) => void;

/** Each leads to its place in the text. */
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
            <b>{line === 0 ? editorText.wholeFile : editorText.place(line, column)}</b>
            {path !== '' && <code>{path}</code>}
            <span>{problem}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}

/** How a list of what is wrong is said; null while it is not known. */
export const problemsTone = (wrong: readonly unknown[] | null): 'good' | 'problem' | undefined =>
  wrong === null ? undefined : wrong.length === 0 ? 'good' : 'problem';
