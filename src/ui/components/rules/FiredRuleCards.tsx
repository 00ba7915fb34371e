import { useState, type ReactNode } from 'react';
import { ruleSentence, plural, ruleText, sentenceOf } from '../../../narration/index.ts';
import type { RuleId } from '../../../raft/catalog/index.ts';
import type { EventRow } from '../../../history/describe/types.ts';
import { actions } from '../../store/index.ts';
import { NarrationText } from '../text/NarrationText.tsx';
import { openRuleLabel } from '../text/rule-label.ts';
import styles from './rules.module.css';

const labels = {
  title: (id: RuleId) => `${ruleText(id)!.name} (${ruleText(id)!.section}) · ${id}`,
  more: (count: number) => `Show ${count} more ${plural(count, 'rule', 'rules')}`,
} as const;

/**
 * Shows the rules that were applied in an event, with the values that they used. The rule that the event's sentence
 * mentions comes first.
 */
export function FiredRuleCards({ row }: { row: EventRow }) {
  const [isExpanded, setExpanded] = useState(false);
  const mainRule = sentenceOf(row).rule;
  const firings = [...row.firedRules].sort((a, b) => Number(b.rule === mainRule) - Number(a.rule === mainRule));
  const hiddenCount = firings.length - 1;
  return (
    <>
      {(isExpanded ? firings : firings.slice(0, 1)).map((firing, i) => (
        <RuleCard key={i} rule={firing.rule} verdict={firing.verdict}>
          <NarrationText parts={ruleSentence(firing, row)} showsTermBullets />
        </RuleCard>
      ))}
      {hiddenCount > 0 && !isExpanded && (
        <button type="button" className={styles.more} onClick={() => setExpanded(true)}>
          {labels.more(hiddenCount)}
        </button>
      )}
    </>
  );
}

interface CardProps {
  readonly rule: RuleId;
  readonly verdict?: EventRow['firedRules'][number]['verdict'];
  readonly children: ReactNode;
}

/** A card with text about a rule. A click on the title opens the rule. */
export const RuleCard = ({ rule, verdict, children }: CardProps) => (
  <div className={styles.card} data-verdict={verdict}>
    <button type="button" className={styles.head} title={openRuleLabel(rule)} onClick={() => actions.openRule(rule)}>
      {labels.title(rule)}
    </button>
    <p>{children}</p>
  </div>
);
