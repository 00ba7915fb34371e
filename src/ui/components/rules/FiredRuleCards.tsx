import { useState, type ReactNode } from 'react';
import { ruleSentence, plural, rulesByBox, sentenceOf } from '../../../narration/index.ts';
import type { RuleId } from '../../../raft/catalog/index.ts';
import type { EventRow } from '../../../history/describe/types.ts';
import { actions } from '../../store/index.ts';
import { NarrationText } from '../text/NarrationText.tsx';
import styles from './rules.module.css';

const labels = {
  rule: (id: string, box: string, section: string) => `${id} · ${box} (${section})`,
  openRule: (id: string) => `Open ${id} in Rules`,
  more: (count: number) => `${count} more ${plural(count, 'rule', 'rules')}`,
} as const;
const RULES = new Map(
  rulesByBox().flatMap(({ box, rules }) => rules.map((rule) => [rule.id, { box, ...rule }] as const)),
);

/** The rules that acted or refused in an event, with their live values; the most telling one first. */
export function FiredRuleCards({ row }: { row: EventRow }) {
  const [open, setOpen] = useState(false);
  const told = sentenceOf(row).rule;
  const fired = [...row.fired].sort((a, b) => Number(b.rule === told) - Number(a.rule === told));
  const more = fired.length - 1;
  return (
    <>
      {(open ? fired : fired.slice(0, 1)).map((one, i) => {
        const { id, box, section } = RULES.get(one.rule)!;
        return (
          <RuleCard key={i} rule={id} title={labels.rule(id, box, section)} verdict={one.verdict}>
            <NarrationText parts={ruleSentence(one, row)} bullets />
          </RuleCard>
        );
      })}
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
  readonly title: string;
  readonly verdict?: EventRow['fired'][number]['verdict'];
  readonly children: ReactNode;
}

/** What there is to say of a rule; the title leads to it. */
export const RuleCard = ({ rule, title, verdict, children }: CardProps) => (
  <div className={styles.card} data-verdict={verdict}>
    <button type="button" className={styles.head} title={labels.openRule(rule)} onClick={() => actions.openRule(rule)}>
      {title}
    </button>
    <p>{children}</p>
  </div>
);
