import { selectHasViolation, showFirstViolation } from '../../../components/violations.ts';
import { Button } from '../../../kit/controls/index.ts';
import { formatCount, plural } from '../../../../narration/index.ts';
import { catalog, isEarlyCheck, mainViolation, useStore } from '../../../store/index.ts';
import styles from './SafetyStrip.module.css';

const labels = {
  properties: 'Safety properties',
  propertyStatus: (name: string, holds: boolean) => `${name} ${holds ? 'holds' : 'is violated'}`,
  holds: 'Safety holds',
  violated: (name = 'Safety') => `${name} violated`,
  eventsChecked: (events: number) => `${formatCount(events)} ${plural(events, 'event', 'events')} checked`,
  showMe: 'Show me',
  linearizability: (text: string) => `Linearizability ${text}`,
  notLinearizable: 'Not linearizable',
  undecided: 'linearizability undecided',
} as const;

const PROPERTIES = catalog.checks.filter(({ id }) => !isEarlyCheck(id));

export const LINEARIZABILITY_STATUS = {
  checking: { holds: null, text: 'is being checked' },
  undecided: { holds: null, text: 'is undecided' },
  linearizable: { holds: true, text: 'holds' },
  notLinearizable: { holds: false, text: 'is violated' },
} as const;

/**
 * The safety summary below every tab: a check mark for each of the five properties, and another for linearizability if
 * it is being checked. An early check, such as the commit rule, has no mark. The text names it if it fails while all
 * five properties hold.
 */
export function SafetyStrip() {
  const violations = useStore((state) => state.violations);
  const violatedChecks = new Set(violations.map(({ check }) => check));
  const verdict = useStore((state) => state.clientVerdict);
  const linearizability = verdict.kind !== 'unchecked' && LINEARIZABILITY_STATUS[verdict.kind];
  const hasViolation = useStore(selectHasViolation);
  const mainCheckId = mainViolation(violations)?.check;
  const violatedEarlyCheck = catalog.checks.find(({ id }) => id === mainCheckId && isEarlyCheck(id));
  return (
    <section className={styles.strip} aria-label={labels.properties} data-broken={hasViolation}>
      <ul className={styles.ticks}>
        {PROPERTIES.map(({ id, label }) => (
          <li key={id} title={labels.propertyStatus(label, !violatedChecks.has(id))}>
            <CheckMark holds={!violatedChecks.has(id)} label={labels.propertyStatus(label, !violatedChecks.has(id))} />
          </li>
        ))}
        {linearizability && (
          <li className={styles.linearizability} title={labels.linearizability(linearizability.text)}>
            <CheckMark holds={linearizability.holds} label={labels.linearizability(linearizability.text)} />
          </li>
        )}
      </ul>
      <b>
        {!hasViolation
          ? labels.holds
          : violatedChecks.size > 0
            ? labels.violated(violatedEarlyCheck?.label)
            : labels.notLinearizable}
      </b>
      {!hasViolation ? (
        <CheckedEventCount />
      ) : (
        <Button className={styles.show} onClick={showFirstViolation}>
          {labels.showMe}
        </Button>
      )}
    </section>
  );
}

function CheckedEventCount() {
  const text = useStore(({ clientVerdict, eventCount }) =>
    clientVerdict.kind === 'undecided' ? labels.undecided : labels.eventsChecked(eventCount),
  );
  return <span className={styles.checked}>{text}</span>;
}

const QUESTION_MARK = 'M7 7.5c0-4 6-4 6 0c0 2-3 2-3 4.5M10 13.8v2';

/** A box with a check mark, a cross if `holds` is false, or a question mark if it is null. */
export const CheckMark = ({ holds, label }: { holds: boolean | null; label?: string }) => (
  <svg
    className={styles.tick}
    data-holds={holds}
    width="20"
    height="20"
    viewBox="0 0 20 20"
    {...(label ? { role: 'img', 'aria-label': label } : { 'aria-hidden': true })}
  >
    <rect x="0.75" y="0.75" width="18.5" height="18.5" rx="4" />
    <path d={holds === null ? QUESTION_MARK : holds ? 'M5.5 10.5l3 3 6-7.5' : 'M6 6l8 8M14 6l-8 8'} />
  </svg>
);
