import { formatDuration } from '../../../../narration/index.ts';
import { NO_SERVER } from '../../../geometry/server-ids.ts';
import { type ClientOperationState, useStore } from '../../../store/index.ts';
import { PanelNote, PanelSection } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import styles from './clients.module.css';

const labels = {
  recent: 'Recent operations',
  none: 'No client has sent a request yet.',
  outcome: { pending: 'waiting', done: 'done', unknown: 'unknown', gaveUp: 'gave up' },
  /** Special results, which are shown instead of the returned value. */
  remark: { noValue: 'no value', repeated: 'saved response', expired: 'session expired' },
  sentTo: (target: number, attempts: number) =>
    `${target === NO_SERVER ? 'looking for the leader' : `sent to S${target}`}${attempts > 1 ? `, attempt ${attempts}` : ''}`,
  returned: (value: string) => `returned “${value}”`,
  took: (span: string) => `after ${span}`,
} as const;

/** The recent client operations, newest first. An operation with the outcome "unknown" may still take effect. */
export function OperationList() {
  const operations = useStore((state) => state.clientOperations);
  const hasSeveralClients = useStore(({ network }) => network.clients.length > 1);
  return (
    <PanelSection title={labels.recent}>
      {operations.length === 0 ? (
        <PanelNote>{labels.none}</PanelNote>
      ) : (
        <ul className={styles.recent}>
          {operations.toReversed().map((operation) => (
            <li key={operation.request} data-outcome={operation.outcome}>
              {hasSeveralClients && sidePanelText.client(operation.client)}
              <code>{operation.command}</code>
              <span>{describeProgress(operation)}</span>
              <b>{labels.outcome[operation.outcome]}</b>
            </li>
          ))}
        </ul>
      )}
    </PanelSection>
  );
}

function describeProgress({
  outcome,
  target,
  attempts,
  invokedAt,
  returnedAt,
  readMode,
  result,
  remark,
}: ClientOperationState): string {
  if (outcome === 'pending') return labels.sentTo(target, attempts);
  const durationText = labels.took(formatDuration(returnedAt - invokedAt));
  if (remark) return `${labels.remark[remark]} ${durationText}`;
  const isRead = Boolean(readMode);
  return isRead && outcome === 'done' ? `${labels.returned(result)} ${durationText}` : durationText;
}
