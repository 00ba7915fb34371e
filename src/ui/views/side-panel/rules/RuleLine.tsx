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
  count: (acted: number, refused: number) => (refused === 0 ? String(acted) : `${acted} of ${acted + refused}`),
  countName: (acted: number, refused: number) =>
    refused === 0
      ? `fired ${pluralize(acted, 'time', 'times')}`
      : `allowed ${pluralize(acted, 'time', 'times')}, rejected ${pluralize(refused, 'time', 'times')}`,
  byConstruction: 'not counted',
  dash: '–',
  lit: { acted: 'fired in this event', refused: 'rejected something in this event', off: 'not enforced in this event' },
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
  /** What it did in the event of this instant. */
  readonly fired: EventRow['fired'];
  readonly row: EventRow | null;
  readonly open: boolean;
  /** All rules that are off now. */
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
  const { acted = 0, refused = 0 } = count ?? {};
  const ways = mutantsOfRule(id);
  const off = ways.filter((way) => unsafe.includes(way.id));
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
          <span aria-hidden="true">{byConstruction ? labels.dash : labels.count(acted, refused)}</span>
          <span className="visually-hidden">
            {byConstruction ? labels.byConstruction : labels.countName(acted, refused)}
          </span>
        </span>
      </LineButton>
      {ways.length > 0 && <RuleSwitch rule={id} ways={ways} unsafe={unsafe} />}
      {ways.map(({ id: way, short }) => (
        <LineButton
          key={way}
          className={styles.needed}
          aria-label={`${labels.needed(short)} ${ruleLabel(id)}`}
          onClick={() => actions.openModelChecker({ start: { kind: 'rule', rule: way } })}
        >
          <SubscriptText text={labels.needed(short)} />
        </LineButton>
      ))}
      {off.map(({ id: way, short, help }) => (
        <p key={way} className={styles.live}>
          <b>
            <SubscriptText text={labels.offLine(short)} />
          </b>
          <SubscriptText text={help} />
        </p>
      ))}
      {row &&
        fired.map((one, i) => (
          <p key={i} className={styles.live}>
            {row.server !== 0 && <b className={styles.token}>{sidePanelText.server(row.server)}</b>}
            {labels.litAt(formatClock(row.at))}
            <NarrationText parts={ruleSentence(one, row)} bullets />
          </p>
        ))}
      {open && <RuleFirings rule={rule} refusals={refused > 0} />}
    </li>
  );
}

interface SwitchProps {
  readonly rule: RuleRow['id'];
  readonly ways: readonly BrokenRuleText[];
  /** Those of all ways that are off now. */
  readonly unsafe: readonly MutantId[];
}

/** The menu of a rule: each of its conditions can be switched off, and on again. */
function RuleSwitch({ rule, ways, unsafe }: SwitchProps) {
  const { run, problem } = useCommand();
  const [at, setAt] = useState<{ readonly x: number; readonly y: number } | null>(null);
  const isOff = (id: string) => unsafe.some((off) => off === id);
  return (
    <>
      <LineButton
        className={styles.more}
        aria-label={labels.menu(ruleLabel(rule))}
        aria-haspopup="menu"
        aria-expanded={at !== null}
        onClick={({ currentTarget }) => {
          const { left, bottom } = currentTarget.getBoundingClientRect();
          setAt({ x: left, y: bottom });
        }}
      >
        <icons.Down />
      </LineButton>
      <RejectionMessage text={problem} />
      {at && (
        <LazyMenu
          label={ruleLabel(rule)}
          items={ways.map(({ id, short }) => {
            const label = isOff(id) ? labels.turnOn(short) : labels.turnOff(short);
            return { id, label, content: <SubscriptText text={label} /> };
          })}
          at={at}
          onChoose={(id) => {
            setAt(null);
            void run('setRule', { rule: ways.find((way) => way.id === id)!.id, state: isOff(id) ? 'on' : 'off' });
          }}
          onClose={() => setAt(null)}
        />
      )}
    </>
  );
}
