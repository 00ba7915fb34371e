import { useWorkerQuery } from '../../hooks/use-worker-query.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { actionText } from './text.ts';

/** Selects the id of the selected message if it isn't in flight, and otherwise null. */
export const selectGoneMessageId = ({ selection, messagesInFlight }: State): number | null =>
  selection.kind === 'message' && !messagesInFlight.some(({ id }) => id === selection.message)
    ? selection.message
    : null;

/** Returns why the selected message can't be changed, or '' if it is in flight or no message is selected. */
export function useWhyMessageIsGone(): string {
  const detail = useWorkerQuery(actions.fetchMessage, useStore(selectGoneMessageId));
  if (detail === undefined) return '';
  if (detail === null) return actionText.reasons.notSent;
  switch (detail.message.status) {
    // A frame omits some messages of a large cluster, so these can still be in flight.
    case 'inFlight':
    case 'held':
    case 'willBeLost':
      return '';
    case 'queued':
    case 'delivered':
      return actionText.reasons.delivered;
    default:
      return actionText.reasons.lost;
  }
}
