import type { ReactNode } from 'react';
import { TickOrCross } from '../../components/question/TickOrCross.tsx';
import { Button } from '../../kit/controls/index.ts';
import type { HistoryProblem, HistoryCheckSummary } from '../../store/history-check/index.ts';
import { historyFileText } from './text.ts';
import styles from './History.module.css';

interface VerdictProps {
  readonly fileName: string;
  readonly summary: HistoryCheckSummary;
  readonly isEmpty: boolean;
  /** The value that keys are assumed to have before their first write, or null for no value. */
  readonly initialValue: string | null;
  /** Omit this if the history has already been checked with `summary.suggestedInitialValue`. */
  readonly onCheckWithInitialValue?: (initial: string) => void;
}

/** Says whether a file's client operations are linearizable. If not, `conflictSize` of them contradict each other. */
export function HistoryVerdict({
  fileName,
  summary,
  isEmpty,
  initialValue,
  onCheckWithInitialValue,
}: VerdictProps): ReactNode {
  const { verdict, sizeText, explanation, conflictSize, suggestedInitialValue, warnings } = summary;
  const firstSentence = {
    linearizable: isEmpty ? historyFileText.empty : historyFileText.linearizable,
    notLinearizable: historyFileText.conflict(conflictSize),
    undecided: historyFileText.undecided,
  }[verdict];
  return (
    <>
      <div className={styles.verdict} data-verdict={verdict}>
        <div className={styles.heading}>
          {verdict !== 'undecided' && <TickOrCross isCorrect={verdict === 'linearizable'} />}
          <h3>{historyFileText.verdicts[verdict]}</h3>
          <span>{historyFileText.file(fileName, sizeText)}</span>
        </div>
        <p>
          {[
            firstSentence,
            ...explanation,
            ...(initialValue === null ? [] : [historyFileText.initialValue(initialValue)]),
          ].join(' ')}
        </p>
        {suggestedInitialValue !== null && onCheckWithInitialValue && (
          <Button onClick={() => onCheckWithInitialValue(suggestedInitialValue)}>
            {historyFileText.checkWithInitialValue(suggestedInitialValue)}
          </Button>
        )}
      </div>
      {warnings.length > 0 && (
        <ul className={styles.warnings} aria-label={historyFileText.warnings}>
          {warnings.map(([warning, line]) => (
            <li key={warning}>
              <b>{historyFileText.line(line)}</b>
              {warning}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

export function HistoryRejection(props: { readonly fileName: string; readonly problem: HistoryProblem }): ReactNode {
  // `line` is 0 if the problem concerns the whole file.
  const { line, problem, source: textAtError } = props.problem;
  return (
    <>
      <div className={styles.verdict}>
        <div className={styles.heading}>
          <h3>{historyFileText.rejected(props.fileName)}</h3>
        </div>
        <p>
          {line > 0 && <b>{historyFileText.line(line)}</b>}
          {problem}
        </p>
        {textAtError !== '' && <code>{textAtError}</code>}
      </div>
      <p className={styles.formats}>{historyFileText.formats}</p>
    </>
  );
}
