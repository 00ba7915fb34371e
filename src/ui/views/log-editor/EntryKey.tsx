import { DraftCell } from './DraftCell.tsx';
import { logEditorText } from './text.ts';
import styles from './LogEditor.module.css';

const SAMPLES = [
  { label: logEditorText.safetyStatus.safe, range: { status: 'safe', isOnMajority: true } },
  { label: logEditorText.onMajority, range: { status: 'open', isOnMajority: true } },
  { label: logEditorText.notOnMajority, range: { status: 'open', isOnMajority: false } },
  { label: logEditorText.safetyStatus.removed, range: { status: 'removed', isOnMajority: false } },
] as const;

/** Explains the styles of the analyzed entries. Screen readers get the same facts from the analysis. */
export const EntryKey = () => (
  <ul className={styles.key} aria-hidden="true">
    {SAMPLES.map(({ label, range }) => (
      <li key={label}>
        <DraftCell term={1} range={range} />
        {label}
      </li>
    ))}
  </ul>
);
