/** What the client knows of an operation: it has asked, and it hears answers alone. */
import type { ServerId } from '../../raft/core/types.ts';
import { clientCommandText } from '../state/state-machine.ts';
import type { SimEvent } from '../state/types.ts';
import type { SimOperation, OperationOutcome, PendingStep } from '../state/operation.ts';

export interface ClientStatus {
  readonly state: PendingStep | Exclude<OperationOutcome, 'pending'>;
  /** The server asked last. */
  readonly target: ServerId;
  readonly command: string;
}

export const clientStatusOf = ({ outcome, search, asked, command }: SimOperation): ClientStatus => ({
  state: outcome === 'pending' ? search : outcome,
  target: asked,
  command: clientCommandText(command),
});

/** What an event was to the client; undefined where it learnt and did nothing. An answer that comes too late is no news. */
export function clientStatusChange({ operation, command, id }: SimEvent): ClientStatus | undefined {
  if (operation === null || command?.name === 'duplicate') return undefined;
  return operation.outcome !== 'pending' && operation.returnedBy !== id ? undefined : clientStatusOf(operation);
}
