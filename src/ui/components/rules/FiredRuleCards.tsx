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

/** The rules that acted or refused in an event, with their live values; the most telling one first. */
export function FiredRuleCards({ row }: { row: EventRow }) {
  const [open, setOpen] = useState(false);
  const told = sentenceOf(row).rule;
  const fired = [...row.fired].sort((a, b) => Number(b.rule === told) - Number(a.rule === told));
  const more = fired.length - 1;
  return (
    <>
      {(open ? fired : fired.slice(0, 1)).map((one, i) => (
        <RuleCard key={i} rule={one.rule} verdict={one.verdict}>
          <NarrationText parts={ruleSentence(one, row)} bullets />
        </RuleCard>
      ))}
      {more > 0 && !open && (
        <button type="button" className={styles.more} onClick={() => setOpen(true)}>
          {labels.more(more)}
        </button>
      )}
    </>
  );
}

interface CardProps {
  readonly rule: RuleId;
  readonly verdict?: EventRow['fired'][number]['verdict'];
  readonly children: ReactNode;
}

/** What there is to say of a rule; the title leads to it. */
export const RuleCard = ({ rule, verdict, children }: CardProps) => (
  <div className={styles.card} data-verdict={verdict}>
    <button type="button" className={styles.head} title={openRuleLabel(rule)} onClick={() => actions.openRule(rule)}>
      {labels.title(rule)}
    </button>
    <p>{children}</p>
  </div>
);
