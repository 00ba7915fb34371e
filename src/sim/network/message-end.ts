import type { SimEvent } from '../state/types.ts';

/**
 * Whether a message arrives (even at a paused server) or is lost in this event. A command that only modifies a message,
 * such as a delay, does not end it, and neither does a rejected command.
 */
export function endsMessage({ lossReason, kind, command, envelope }: SimEvent): boolean {
  return lossReason !== null || kind === 'deliver' || (envelope !== null && command?.name === 'deliver');
}
