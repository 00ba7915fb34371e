import { useStore } from '../../store/index.ts';
import { selectConflicting } from './shown.ts';
import styles from './bars.module.css';

const ITEMS = [
  ['done', 'call to answer'],
  ['point', 'a moment that fits'],
  ['unknown', 'outcome unknown'],
  ['conflict', 'no order explains it'],
] as const;

/** What the bars of clients mean. Their names say the same to screen readers. */
export function BarLegend() {
  const hasConflict = useStore(selectConflicting).length > 0;
  return (
    <div className={styles.legend} aria-hidden="true">
      {ITEMS.filter(([item]) => hasConflict || item !== 'conflict').map(([item, text]) => (
        <span key={item}>
          <i data-item={item} />
          {text}
        </span>
      ))}
    </div>
  );
}
