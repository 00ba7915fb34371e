/** What a client did or heard. */
import type { ClientHappening } from '../client-happening.ts';
import type { SimOperation } from '../../../sim/state/operation.ts';
import type { ClientResponse } from '../../../sim/state/envelope.ts';
import { clientCommandText } from '../../../sim/state/state-machine.ts';
import type { SimEvent } from '../../../sim/state/types.ts';

type Heard = Extract<ClientHappening, { what: 'clientHears' }>['answer'];

export function clientHappenings(event: SimEvent): ClientHappening[] {
  const { id, operation } = event;
  if (event.command?.name === 'duplicate') return [];
  if (operation === null) return hears(event, () => 'tooLate');
  const { outcome, returnedBy } = operation;
  if (outcome === 'pending')
    return [...(operation.search === 'looks' ? [] : [sends(event, operation)]), ...hears(event, meaningOf)];
  if (returnedBy !== id) return hears(event, () => 'tooLate');
  return [ends(operation, outcome), ...(outcome === 'gaveUp' ? hears(event, meaningOf) : [])];
}

function hears(
  { envelope, lost, command, operation }: SimEvent,
  as: (body: ClientResponse) => Heard,
): ClientHappening[] {
  // A command that only handles the answer, and a loss, are nothing that the client hears.
  const arrives = lost === null && (command === null || command.name === 'deliver');
  if (!arrives || envelope?.body.type !== 'ClientAnswer') return [];
  const { from, body } = envelope;
  const text = operation === null ? '' : clientCommandText(operation.command);
  return [{ what: 'clientHears', client: body.client, from, command: text, answer: as(body) }];
}

/** Of an answer that does not bring the result. */
function meaningOf({ answer: { status }, remark }: ClientResponse): Heard {
  if (status === 'notLeader' || status === 'unknown') return status;
  return remark === 'expired' ? remark : 'registered';
}

function sends({ kind, at, since }: SimEvent, operation: SimOperation): ClientHappening {
  const { client, asked: to, attempts: attempt, way, search, registers, clientId } = operation;
  const command = clientCommandText(operation.command);
  if (search === 'queued') return { what: 'clientQueues', client, command };
  if (registers) return { what: 'clientRegisters', client, to, command };
  if (search === 'repeats' && operation.retries > 0) {
    const as = way !== null ? 'read' : clientId === 0 ? 'unnumbered' : 'numbered';
    return { what: 'clientRetries', client, to, command, waited: kind === 'client' ? at - since : 0, as };
  }
  if (way !== null) return { what: 'clientReads', client, to, key: String(operation.command['key']), way, attempt };
  // To have asked for a session was no attempt at the command.
  return { what: 'clientSends', client, to, command, attempt: search === 'asks' ? 1 : attempt };
}

function ends(operation: SimOperation, outcome: Exclude<SimOperation['outcome'], 'pending'>): ClientHappening {
  const { client, command, way, result, remark, asked: from, index, attempts, registers } = operation;
  if (way === null) {
    const session = remark === 'repeated' || remark === 'expired' ? remark : registers && 'none';
    return {
      what: 'clientEnds',
      client,
      command: clientCommandText(command),
      outcome,
      result,
      ...(session && { session }),
    };
  }
  const key = String(command['key']);
  return outcome === 'done'
    ? { what: 'clientSees', client, from, key, value: remark === 'noValue' ? null : result, index }
    : { what: 'clientStopsReading', client, key, attempts };
}
