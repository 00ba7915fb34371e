import { formatSpan } from '../../../../narration/index.ts';
import { type ClientOperationState, useStore } from '../../../store/index.ts';
import { PanelNote, PanelSection } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import styles from './clients.module.css';

const labels = {
  recent: 'Recent operations',
  none: 'No client has sent a request yet.',
  outcome: { pending: 'waiting', done: 'done', unknown: 'unknown', gaveUp: 'gave up' },
  remark: { noValue: 'no value', repeated: 'saved response', expired: 'session expired' },
  asked: (target: number, attempts: number) =>
    `${target === 0 ? 'looking for the leader' : `sent to S${target}`}${attempts > 1 ? `, attempt ${attempts}` : ''}`,
  gets: (value: string) => `returned “${value}”`,
  took: (span: string) => `after ${span}`,
} as const;

/** What clients asked for, newest first, and how it ended. "Unknown" is an honest end: it may still take effect. */
export function OperationList() {
  const operations = useStore((state) => state.clients);
  const areSeveral = useStore(({ network }) => network.clients.length > 1);
  return (
    <PanelSection title={labels.recent}>
      {operations.length === 0 ? (
        <PanelNote>{labels.none}</PanelNote>
      ) : (
        <ul className={styles.recent}>
          {operations.toReversed().map((operation) => (
            <li key={operation.request} data-outcome={operation.outcome}>
              {areSeveral && sidePanelText.client(operation.client)}
              <code>{operation.command}</code>
              <span>{courseOf(operation)}</span>
              <b>{labels.outcome[operation.outcome]}</b>
            </li>
          ))}
        </ul>
      )}
    </PanelSection>
  );
}

function courseOf({
  outcome,
  target,
  attempts,
  invokedAt,
  returnedAt,
  way,
  result,
  remark,
}: ClientOperationState): string {
  if (outcome === 'pending') return labels.asked(target, attempts);
  const took = labels.took(formatSpan(returnedAt - invokedAt));
  if (remark) return `${labels.remark[remark]} ${took}`;
  return way && outcome === 'done' ? `${labels.gets(result)} ${took}` : took;
}
