/** The labels of messages in the cluster view and the space-time diagram. */
import { STATE_TEXT } from '../../../narration/state/state-text.ts';
import type { MessageKind } from '../../../sim/state/types.ts';
import type { MessageInFlight } from '../../store/index.ts';

/** A message's name, or a shorter form where the name is long. */
const LABELS: Readonly<Record<MessageKind, string>> = {
  ...STATE_TEXT.names.message,
  stored: 'Success',
  mismatch: 'Rejected: log mismatch',
  oldTerm: 'Rejected: stale term',
};

/** `count` is the number of entries in an AppendEntries RPC. */
export const messageLabel = (kind: MessageKind, count: number): string =>
  kind === 'append' ? `${LABELS.append} +${count}` : LABELS[kind];

const ASKS = { write: 'Client write', read: 'Client read', session: 'RegisterClient' } as const;

/** A message in flight can also be labeled with its purpose. */
export function inFlightMessageLabel({ kind, count, asks, forRead }: MessageInFlight): string {
  if (kind === 'clientRequest') return ASKS[asks ?? 'write'];
  return forRead ? 'Heartbeat for a read' : messageLabel(kind, count);
}
