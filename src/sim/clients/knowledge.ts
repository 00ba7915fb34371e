/** What the client knows of an operation: it has asked, and it hears answers alone. */
import type { ServerId } from '../../raft/types.ts';
import { commandText } from '../machine.ts';
import type { SimEvent } from '../types.ts';
import type { Operation, Outcome, Search } from './operation.ts';

export interface ClientKnows {
  readonly state: Search | Exclude<Outcome, 'pending'>;
  /** The server asked last. */
  readonly target: ServerId;
  readonly command: string;
}

export const knowledgeOf = ({ outcome, search, asked, command }: Operation): ClientKnows => ({
  state: outcome === 'pending' ? search : outcome,
  target: asked,
  command: commandText(command),
});

/** What an event was to the client; undefined where it learnt and did nothing. An answer that comes too late is no news. */
export function newsToClient({ operation, command, id }: SimEvent): ClientKnows | undefined {
  if (operation === null || command?.name === 'duplicate') return undefined;
  return operation.outcome !== 'pending' && operation.returnedBy !== id ? undefined : knowledgeOf(operation);
}
