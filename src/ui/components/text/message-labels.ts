/** The labels of messages in the cluster view and the space-time diagram. */
import { STATE_TEXT } from '../../../narration/state/state-text.ts';
import type { MessageKind } from '../../../sim/state/types.ts';
import type { MessageInFlight } from '../../store/index.ts';

const LABELS = STATE_TEXT.nameParts.message;

export const messageLabel = (kind: MessageKind, entryCount: number): string =>
  kind === 'appendEntries' ? `${LABELS.appendEntries} +${entryCount}` : LABELS[kind];

const CLIENT_REQUEST_LABELS = { write: 'Client write', read: 'Client read', session: 'RegisterClient' } as const;

/**
 * Names the purpose of a message where possible, such as "Client read". Omits the entry count, which its icon shows.
 */
export function inFlightMessageLabel({
  kind,
  requestKind,
  isAwaitedByRead,
}: Pick<MessageInFlight, 'kind' | 'requestKind' | 'isAwaitedByRead'>): string {
  if (kind === 'clientRequest') return CLIENT_REQUEST_LABELS[requestKind ?? 'write'];
  return isAwaitedByRead ? 'Heartbeat for a read' : LABELS[kind];
}
