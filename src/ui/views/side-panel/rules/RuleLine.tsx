import { useState } from 'react';
import { ruleLabel } from '../../../components/text/rule-label.ts';
import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { icons } from '../../../kit/controls/index.ts';
import { LazyMenu } from '../../../kit/controls/lazy-popups.ts';
import { pluralize, ruleSentence, formatClock, type RuleRow } from '../../../../narration/index.ts';
import { mutantsOfRule, type BrokenRuleText } from '../../../../narration/rules/broken-rule-text.ts';
import type { MutantId } from '../../../../raft/mutants/index.ts';
import type { EventRow } from '../../../../history/describe/types.ts';
import { actions, type RuleCount } from '../../../store/index.ts';
import { useCommand } from '../shared/CommandButtons.tsx';
import { LineButton, RejectionMessage } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import { RuleFirings } from './RuleFirings.tsx';
import styles from './RulesTab.module.css';

const labels = {
  count: (allowedCount: number, rejectedCount: number) =>
    rejectedCount === 0 ? String(allowedCount) : `${allowedCount} of ${allowedCount + rejectedCount}`,
  countName: (allowedCount: number, rejectedCount: number) =>
    rejectedCount === 0
      ? `fired ${pluralize(allowedCount, 'time', 'times')}`
      : `allowed ${pluralize(allowedCount, 'time', 'times')}, rejected ${pluralize(rejectedCount, 'time', 'times')}`,
  byConstruction: 'not counted',
  dash: '–',
  /** What screen readers announce for a highlighted rule. */
  lit: { acted: 'fired in this event', refused: 'caused a rejection in this event', off: 'not enforced in this event' },
  litAt: (clock: string) => ` at ${clock}: `,
  off: 'off',
  offLine: (shortName: string) => `The ${shortName} is turned off. `,
  needed: (shortName: string) => `Is the ${shortName} needed?`,
  menu: (rule: string) => `Turn ${rule} on or off`,
  turnOff: (shortName: string) => `Turn off the ${shortName}`,
  turnOn: (shortName: string) => `Turn on the ${shortName}`,
} as const;

interface Props {
  readonly rule: RuleRow;
  readonly count: RuleCount | undefined;
  /** The rule's firings in the current event. */
  readonly fired: EventRow['fired'];
  readonly row: EventRow | null;
  readonly open: boolean;
  /** All rules that are turned off. A mutant is a variant of Raft with one condition of a rule removed. */
  readonly unsafe: readonly MutantId[];
}

/** A rule's name, id, statement and count, highlighted if it fired in the current event. It expands to list its firings. */
export function RuleLine({ rule, count, fired: firings, row, open: isOpen, unsafe }: Props) {
  // `line` is the rule's statement. `byConstruction` is set for a rule that no event reports, so it has no count.
  const { id, name, line, byConstruction } = rule;
  const verdict = firings.some(({ verdict }) => verdict === 'refused')
    ? 'refused'
    : firings.length > 0
      ? 'acted'
      : undefined;
  const { acted: allowedCount = 0, refused: rejectedCount = 0 } = count ?? {};
  const mutants = mutantsOfRule(id);
  const disabledMutants = mutants.filter((mutant) => unsafe.includes(mutant.id));
  return (
    <li className={styles.rule} data-lit={verdict} data-rule={id} data-off={disabledMutants.length > 0 || undefined}>
      <LineButton className={styles.line} aria-expanded={isOpen} onClick={() => actions.openRule(isOpen ? '' : id)}>
        <span className={styles.text}>
          <span className={styles.name}>
            <b>
              <SubscriptText text={name} />
            </b>{' '}
            <code>{id}</code>
          </span>{' '}
          <SubscriptText text={line} />
          {verdict && (
            <span className="visually-hidden">{` (${labels.lit[firings.some(({ off }) => off) ? 'off' : verdict]})`}</span>
          )}
        </span>
        <span className={styles.count}>
          {disabledMutants.length > 0 && <b className={styles.off}>{labels.off}</b>}
          <span aria-hidden="true">{byConstruction ? labels.dash : labels.count(allowedCount, rejectedCount)}</span>
          <span className="visually-hidden">
            {byConstruction ? labels.byConstruction : labels.countName(allowedCount, rejectedCount)}
          </span>
        </span>
      </LineButton>
      {mutants.length > 0 && <RuleSwitch rule={id} mutants={mutants} unsafe={unsafe} />}
      {mutants.map(({ id: mutant, short: shortName }) => (
        <LineButton
          key={mutant}
          className={styles.needed}
          aria-label={`${labels.needed(shortName)} ${ruleLabel(id)}`}
          onClick={() => actions.openModelChecker({ start: { kind: 'rule', rule: mutant } })}
        >
          <SubscriptText text={labels.needed(shortName)} />
        </LineButton>
      ))}
      {disabledMutants.map(({ id: mutant, short: shortName, help }) => (
        <p key={mutant} className={styles.live}>
          <b>
            <SubscriptText text={labels.offLine(shortName)} />
          </b>
          <SubscriptText text={help} />
        </p>
      ))}
      {row &&
        firings.map((firing, i) => (
          <p key={i} className={styles.live}>
            {row.server !== 0 && <b className={styles.token}>{sidePanelText.server(row.server)}</b>}
            {labels.litAt(formatClock(row.at))}
            <NarrationText parts={ruleSentence(firing, row)} bullets />
          </p>
        ))}
      {isOpen && <RuleFirings rule={rule} hasRejections={rejectedCount > 0} />}
    </li>
  );
}

interface SwitchProps {
  readonly rule: RuleRow['id'];
  readonly mutants: readonly BrokenRuleText[];
  /** All rules that are turned off. */
  readonly unsafe: readonly MutantId[];
}

/** A menu that turns each of a rule's conditions off or on. */
function RuleSwitch({ rule, mutants, unsafe }: SwitchProps) {
  const { run, problem } = useCommand();
  const [menuPosition, setMenuPosition] = useState<{ readonly x: number; readonly y: number } | null>(null);
  const isOff = (id: string) => unsafe.some((disabledId) => disabledId === id);
  return (
    <>
      <LineButton
        className={styles.more}
        aria-label={labels.menu(ruleLabel(rule))}
        aria-haspopup="menu"
        aria-expanded={menuPosition !== null}
        onClick={({ currentTarget }) => {
          const { left, bottom } = currentTarget.getBoundingClientRect();
          setMenuPosition({ x: left, y: bottom });
        }}
      >
        <icons.Down />
      </LineButton>
      <RejectionMessage text={problem} />
      {menuPosition && (
        <LazyMenu
          label={ruleLabel(rule)}
          items={mutants.map(({ id, short: shortName }) => {
            const label = isOff(id) ? labels.turnOn(shortName) : labels.turnOff(shortName);
            return { id, label, content: <SubscriptText text={label} /> };
          })}
          at={menuPosition}
          onChoose={(id) => {
            setMenuPosition(null);
            void run('setRule', {
              rule: mutants.find((mutant) => mutant.id === id)!.id,
              state: isOff(id) ? 'on' : 'off',
            });
          }}
          onClose={() => setMenuPosition(null)}
        />
      )}
    </>
  );
}
