/** What a message says on the picture: the same words beside it on the stage and in the space-time diagram. */
import { STATE_TEXT } from '../../../narration/state/state-text.ts';
import type { MessageKind } from '../../../sim/state/types.ts';
import type { MessageInFlight } from '../../store/index.ts';

/** Its name, or what is shorter. */
const LABELS: Readonly<Record<MessageKind, string>> = {
  ...STATE_TEXT.names.message,
  voteRequest: 'Vote for me?',
  oldTerm: 'Old term',
  preVoteRequest: 'Pre-vote?',
  preVoteGranted: 'Pre-vote yes',
  preVoteRefused: 'Pre-vote no',
  snapshot: 'Snapshot',
  clientRequest: 'Request',
  clientAnswer: 'Answer',
};

/** `count`: entries of an append. */
export const messageLabel = (kind: MessageKind, count: number): string =>
  kind === 'append' ? `${LABELS.append} +${count}` : LABELS[kind];

const ASKS = { write: 'Client write', read: 'Client read', session: 'Register' } as const;

/** Of a message in flight it is also known what it is for. */
export function inFlightMessageLabel({ kind, count, asks, forRead }: MessageInFlight): string {
  if (kind === 'clientRequest') return ASKS[asks ?? 'write'];
  return forRead ? 'Heartbeat for a read' : messageLabel(kind, count);
}
