import { DraftCell } from './DraftCell.tsx';
import { logEditorText } from './text.ts';
import styles from './LogEditor.module.css';

/** Explains the styles of the analyzed entries. Screen readers get the same facts from the analysis. */
export const EntryKey = () => (
  <ul className={styles.key} aria-hidden="true">
    {(['safe', 'open', 'removed'] as const).map((status) => (
      <li key={status}>
        <DraftCell term={1} status={status} size={{ width: 28, height: 24 }} />
        {logEditorText.safetyStatus[status]}
      </li>
    ))}
  </ul>
);
