import { brokenRuleText, brokenRulesSummary } from '../../../narration/rules/broken-rules.ts';
import { actions, useStore } from '../../store/index.ts';
import { SubscriptText } from '../text/SubscriptText.tsx';
import styles from './rules.module.css';

const openIt = (label: string) => `${label}. Click to open this rule in the Rules tab.`;

/** In sight all the time that a rule is off; leads to it. Nothing while all are on. */
export function DisabledRuleChip() {
  const unsafe = useStore((state) => state.unsafe);
  const [first] = unsafe;
  if (first === undefined) return null;
  const { rule, label } = brokenRuleText(first);
  return (
    <button
      type="button"
      className={styles.chip}
      data-control=""
      title={openIt(label)}
      onClick={() => actions.openRule(rule)}
    >
      <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
        <circle cx="7" cy="7" r="5.6" />
        <path d="M3 11L11 3" />
      </svg>
      <SubscriptText text={brokenRulesSummary(unsafe)} />
    </button>
  );
}
