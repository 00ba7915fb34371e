import { useState } from 'react';
import { ruleLabel } from '../../../components/text/rule-label.ts';
import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { icons } from '../../../kit/controls/index.ts';
import { LazyMenu } from '../../../kit/controls/lazy-popups.ts';
import { pluralize, ruleSentence, formatClock, type RuleRow } from '../../../../narration/index.ts';
import { mutantsOfRule, type BrokenRuleText } from '../../../../narration/rules/broken-rules.ts';
import type { MutantId } from '../../../../raft/mutants/index.ts';
import type { EventRow } from '../../../../history/describe/types.ts';
import { actions, type RuleCount } from '../../../store/index.ts';
import { useCommand } from '../shared/CommandButtons.tsx';
import { LineButton, RejectionMessage } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import { RuleFirings } from './RuleFirings.tsx';
import styles from './RulesTab.module.css';

const labels = {
  count: (acted: number, rejected: number) => (rejected === 0 ? String(acted) : `${acted} of ${acted + rejected}`),
  countName: (acted: number, rejected: number) =>
    rejected === 0
      ? `fired ${pluralize(acted, 'time', 'times')}`
      : `allowed ${pluralize(acted, 'time', 'times')}, rejected ${pluralize(rejected, 'time', 'times')}`,
  byConstruction: 'not counted',
  dash: '–',
  lit: { acted: 'fired in this event', refused: 'caused a rejection in this event', off: 'not enforced in this event' },
  litAt: (clock: string) => ` at ${clock}: `,
  off: 'off',
  offLine: (short: string) => `The ${short} is turned off. `,
  needed: (short: string) => `Is the ${short} needed?`,
  menu: (rule: string) => `Turn ${rule} on or off`,
  turnOff: (short: string) => `Turn off the ${short}`,
  turnOn: (short: string) => `Turn on the ${short}`,
} as const;

interface Props {
  readonly rule: RuleRow;
  readonly count: RuleCount | undefined;
  /** The rule's firings in the current event. */
  readonly fired: EventRow['fired'];
  readonly row: EventRow | null;
  readonly open: boolean;
  /** All rules that are turned off. */
  readonly unsafe: readonly MutantId[];
}

/** A rule's name, id, statement and count, highlighted if it fired in the current event. It expands to list its firings. */
export function RuleLine({ rule, count, fired, row, open, unsafe }: Props) {
  const { id, name, line, byConstruction } = rule;
  const verdict = fired.some(({ verdict }) => verdict === 'refused')
    ? 'refused'
    : fired.length > 0
      ? 'acted'
      : undefined;
  const { acted = 0, refused: rejected = 0 } = count ?? {};
  const mutants = mutantsOfRule(id);
  const off = mutants.filter((mutant) => unsafe.includes(mutant.id));
  return (
    <li className={styles.rule} data-lit={verdict} data-rule={id} data-off={off.length > 0 || undefined}>
      <LineButton className={styles.line} aria-expanded={open} onClick={() => actions.openRule(open ? '' : id)}>
        <span className={styles.text}>
          <span className={styles.name}>
            <b>
              <SubscriptText text={name} />
            </b>{' '}
            <code>{id}</code>
          </span>{' '}
          <SubscriptText text={line} />
          {verdict && (
            <span className="visually-hidden">{` (${labels.lit[fired.some(({ off }) => off) ? 'off' : verdict]})`}</span>
          )}
        </span>
        <span className={styles.count}>
          {off.length > 0 && <b className={styles.off}>{labels.off}</b>}
          <span aria-hidden="true">{byConstruction ? labels.dash : labels.count(acted, rejected)}</span>
          <span className="visually-hidden">
            {byConstruction ? labels.byConstruction : labels.countName(acted, rejected)}
          </span>
        </span>
      </LineButton>
      {mutants.length > 0 && <RuleSwitch rule={id} mutants={mutants} unsafe={unsafe} />}
      {mutants.map(({ id: mutant, short }) => (
        <LineButton
          key={mutant}
          className={styles.needed}
          aria-label={`${labels.needed(short)} ${ruleLabel(id)}`}
          onClick={() => actions.openModelChecker({ start: { kind: 'rule', rule: mutant } })}
        >
          <SubscriptText text={labels.needed(short)} />
        </LineButton>
      ))}
      {off.map(({ id: mutant, short, help }) => (
        <p key={mutant} className={styles.live}>
          <b>
            <SubscriptText text={labels.offLine(short)} />
          </b>
          <SubscriptText text={help} />
        </p>
      ))}
      {row &&
        fired.map((firing, i) => (
          <p key={i} className={styles.live}>
            {row.server !== 0 && <b className={styles.token}>{sidePanelText.server(row.server)}</b>}
            {labels.litAt(formatClock(row.at))}
            <NarrationText parts={ruleSentence(firing, row)} bullets />
          </p>
        ))}
      {open && <RuleFirings rule={rule} hasRejections={rejected > 0} />}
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
  const isOff = (id: string) => unsafe.some((off) => off === id);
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
          items={mutants.map(({ id, short }) => {
            const label = isOff(id) ? labels.turnOn(short) : labels.turnOff(short);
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
