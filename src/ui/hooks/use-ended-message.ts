import { actions, type MessageRecord, type State, useStore, NO_EVENT } from '../store/index.ts';
import { useWorkerQuery } from './use-worker-query.ts';

const selectIdIfNotInFlight = ({ selection, messagesInFlight }: State): number | null =>
  selection.kind === 'message' && !messagesInFlight.some(({ id }) => id === selection.message)
    ? selection.message
    : null;

/**
 * Returns the selected message if it has been delivered or lost, and 'notSent' if the run is at an earlier point than
 * the message. Returns null if the message is in flight, or if no message is selected.
 */
export function useEndedMessage(): MessageRecord | 'notSent' | null {
  const detail = useWorkerQuery(actions.fetchMessage, useStore(selectIdIfNotInFlight));
  if (detail === null) return 'notSent';
  // The store omits some messages of a large cluster, so the message can still be in flight.
  return detail !== undefined && detail.message.endEventId !== NO_EVENT ? detail.message : null;
}

/** Whether a message reached its receiver. A paused server queues the messages that reach it. */
export const wasDelivered = ({ status }: MessageRecord): boolean => status === 'delivered' || status === 'queued';
