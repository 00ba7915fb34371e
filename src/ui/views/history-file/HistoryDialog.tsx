import { type ReactNode, useRef } from 'react';
import { Dialog } from '../../kit/controls/index.ts';
import { historyActions, useHistoryCheck } from '../../store/history-check/index.ts';
import { HistoryOperations } from './HistoryOperations.tsx';
import { HistoryRejection, HistoryVerdict } from './HistoryVerdict.tsx';
import { historyFileText } from './text.ts';
import styles from './History.module.css';

/** Says whether the client operations in a file that was dropped or opened are linearizable, and charts them. */
export function HistoryDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { file, initialValue, result } = useHistoryCheck();
  const status = useRef<HTMLDivElement>(null);
  if (file === null) return null;
  const checkAgain = (value: string): void => {
    // The button disappears, so keep the focus inside the dialog.
    status.current?.focus();
    void historyActions.check(file, value);
  };
  const hasOperations = result.type === 'checked' && result.excerpt.total > 0;
  return (
    <Dialog
      title={historyFileText.title}
      closeLabel={historyFileText.close}
      onClose={onClose}
      className={styles.dialog}
    >
      <div ref={status} role="status" tabIndex={-1}>
        {result.type === 'checking' && <p className={styles.checking}>{historyFileText.checking(file.name)}</p>}
        {result.type === 'rejected' && <HistoryRejection fileName={file.name} problem={result.problem} />}
        {result.type === 'checked' && (
          <HistoryVerdict
            fileName={file.name}
            summary={result.summary}
            isEmpty={!hasOperations}
            initialValue={initialValue}
            onCheckWithInitialValue={checkAgain}
          />
        )}
      </div>
      {hasOperations && (
        <HistoryOperations summary={result.summary} excerpt={result.excerpt} onQuery={historyActions.showExcerpt} />
      )}
    </Dialog>
  );
}
