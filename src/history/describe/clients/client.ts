/** Describes what a client sent or received in an event. */
import type { ClientHappening } from '../client-happening.ts';
import type { SimOperation } from '../../../sim/state/operation.ts';
import type { ClientResponse } from '../../../sim/state/envelope.ts';
import { clientCommandText } from '../../../sim/state/state-machine.ts';
import type { SimEvent } from '../../../sim/state/types.ts';

type ResponseKind = Extract<ClientHappening, { what: 'clientHears' }>['answer'];

export function clientHappenings(event: SimEvent): ClientHappening[] {
  const { id, operation } = event;
  if (event.command?.name === 'duplicate') return [];
  if (operation === null) return responseHappenings(event, () => 'tooLate');
  const { outcome, returnedBy } = operation;
  // While `search` is 'looks', the client is pausing before it tries another server, and sends nothing.
  if (outcome === 'pending')
    return [
      ...(operation.search === 'looks' ? [] : [sendHappening(event, operation)]),
      ...responseHappenings(event, classifyResponse),
    ];
  // `returnedBy` is the event that ended the operation. A response in any other event arrived too late.
  if (returnedBy !== id) return responseHappenings(event, () => 'tooLate');
  return [
    endHappening(operation, outcome),
    ...(outcome === 'gaveUp' ? responseHappenings(event, classifyResponse) : []),
  ];
}

function responseHappenings(
  { envelope, lost, command, operation }: SimEvent,
  classify: (body: ClientResponse) => ResponseKind,
): ClientHappening[] {
  // The client receives nothing if the response is lost, or if a command only delays or otherwise manipulates it.
  const arrives = lost === null && (command === null || command.name === 'deliver');
  if (!arrives || envelope?.body.type !== 'ClientAnswer') return [];
  const { from, body } = envelope;
  const text = operation === null ? '' : clientCommandText(operation.command);
  return [{ what: 'clientHears', client: body.client, from, command: text, answer: classify(body) }];
}

/** Classifies a response that does not carry the operation's result. */
function classifyResponse({ answer: { status }, remark }: ClientResponse): ResponseKind {
  if (status === 'notLeader' || status === 'unknown') return status;
  return remark === 'expired' ? remark : 'registered';
}

function sendHappening({ kind, at, since: timerSetAt }: SimEvent, operation: SimOperation): ClientHappening {
  const {
    client,
    asked: to,
    attempts: attempt,
    way: readMode,
    search: clientPhase,
    registers: isRegistering,
    clientId,
  } = operation;
  const command = clientCommandText(operation.command);
  if (clientPhase === 'queued') return { what: 'clientQueues', client, command };
  if (isRegistering) return { what: 'clientRegisters', client, to, command };
  // A write without a session (`clientId` 0) has no sequence number, so its retry may be applied twice.
  if (clientPhase === 'repeats' && operation.retries > 0) {
    const requestKind = readMode !== null ? 'read' : clientId === 0 ? 'unnumbered' : 'numbered';
    return {
      what: 'clientRetries',
      client,
      to,
      command,
      waited: kind === 'client' ? at - timerSetAt : 0,
      as: requestKind,
    };
  }
  if (readMode !== null)
    return { what: 'clientReads', client, to, key: String(operation.command['key']), way: readMode, attempt };
  // The earlier request for a session does not count as an attempt to send the command.
  return { what: 'clientSends', client, to, command, attempt: clientPhase === 'asks' ? 1 : attempt };
}

function endHappening(operation: SimOperation, outcome: Exclude<SimOperation['outcome'], 'pending'>): ClientHappening {
  const {
    client,
    command,
    way: readMode,
    result,
    remark,
    asked: from,
    index,
    attempts,
    registers: isRegistering,
  } = operation;
  if (readMode === null) {
    const session = remark === 'repeated' || remark === 'expired' ? remark : isRegistering && 'none';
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
