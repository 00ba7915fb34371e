import type { MouseEvent } from 'react';
import { BarLegend } from '../../../components/client-bars/BarLegend.tsx';
import { useLogsPlacement } from '../../../hooks/use-screen.ts';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { Button } from '../../../kit/controls/index.ts';
import { focusPassively } from '../../../kit/focus/passive-focus.ts';
import { barSentence } from '../../../../narration/linearizability/operation-text.ts';
import { formatCount } from '../../../../narration/index.ts';
import { actions, useStore } from '../../../store/index.ts';
import { LineButton, PanelNote, SelectionTitle } from '../shared/parts.tsx';
import { explainOperation, LinearizabilityViolation, CompareReadModesButton } from './LinearizabilityViolation.tsx';
import styles from './SafetyTab.module.css';

const labels = {
  checking: 'Checking linearizability…',
  undecided: 'Linearizability is undecided',
  tooHard: (key: string) =>
    `The checker reached its step limit on key ${key} before finding either a valid order or a violation.`,
  noAnswer: 'No client responses yet',
  explained: 'The client history is linearizable',
  asOneStore: 'A single server that executes one operation at a time could have returned the same responses.',
  order: 'Linearization order',
  waiting: 'Pending operations',
  ahead: 'Skip ahead to the violation',
  checkRange: 'Check a time range…',
} as const;

/** Whether one order explains what the clients were told up to the present. */
export function LinearizabilitySection() {
  const verdict = useStore((state) => state.verdict);
  const alone = useLogsPlacement();
  // Under the logs, where they stand beside the timeline.
  const hasLegend = useStore((state) => state.dock === 'timeline') && !alone;
  if (verdict.kind === 'unchecked') return null;
  return (
    <div className={styles.history} onClick={keepFocus}>
      {verdict.kind === 'checking' && <PanelNote size="lead">{labels.checking}</PanelNote>}
      {verdict.kind === 'linearizable' && <Order />}
      {verdict.kind === 'undecided' && <SelectionTitle title={labels.undecided} lead={labels.tooHard(verdict.key)} />}
      {verdict.kind === 'notLinearizable' && <LinearizabilityViolation conflict={verdict.conflict} />}
      {/* Every stretch of a linearizable history is linearizable. */}
      {(verdict.kind === 'notLinearizable' || verdict.kind === 'undecided') && (
        <div>
          <Button aria-haspopup="dialog" onClick={() => actions.openDialog('intervalCheck')}>
            {labels.checkRange}
          </Button>
        </div>
      )}
      {!hasLegend && <BarLegend />}
    </div>
  );
}

/** These buttons lead to another tab, moment or branch, where they are gone. The focus waits at this panel's tab. */
function keepFocus({ target, currentTarget }: MouseEvent): void {
  const tab = currentTarget.closest('[role=tabpanel]')?.getAttribute('aria-labelledby');
  if (tab && (target as Element).closest('button:not([aria-haspopup])')) focusPassively(document.getElementById(tab));
}

function Order() {
  const order = useWorkerQuery(actions.fetchLinearization, true);
  if (!order) return null;
  const { last, length, waiting, nextViolation } = order;
  return (
    <section>
      {length === 0 ? (
        <SelectionTitle title={labels.noAnswer} />
      ) : (
        <SelectionTitle title={labels.explained} lead={labels.asOneStore} />
      )}
      <ol className={styles.order} aria-label={labels.order}>
        {last.map((bar, i) => (
          <li key={bar.id}>
            <LineButton onClick={() => explainOperation(bar)}>
              <span>{formatCount(length - last.length + i + 1)}.</span> {barSentence(bar)}
            </LineButton>
          </li>
        ))}
      </ol>
      <ul className={styles.order} aria-label={labels.waiting}>
        {waiting.map((bar) => (
          <li key={bar.id}>
            <LineButton onClick={() => explainOperation(bar)}>
              <span aria-hidden="true">…</span> {barSentence(bar)}
            </LineButton>
          </li>
        ))}
      </ul>
      <div className={styles.acts}>
        {nextViolation !== null && <Button onClick={() => actions.seekEvent(nextViolation)}>{labels.ahead}</Button>}
        {[...last, ...waiting].some(({ op }) => op === 'get') && <CompareReadModesButton />}
      </div>
    </section>
  );
}
