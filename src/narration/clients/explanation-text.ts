/** Text that explains why a client has no response yet, or why a value that it read is stale. */
import type { ServerId } from '../../raft/core/types.ts';
import type { OperationWait, PendingOperationDiagnosis, StaleReadDiagnosis } from '../../history/explain/types.ts';
import type { Micros } from '../../sim/state/types.ts';
import { valueText } from './client.ts';
import { noLeaseText } from './no-lease.ts';
import { formatDue } from '../core/numbers.ts';
import { type RichText, S, say } from '../core/parts.ts';
import { commandName } from '../core/phrases.ts';

/** Says when a message in flight will arrive. `timeLeft` is Infinity if the message is held. */
export const arrivalText = (message: string | RichText, timeLeft: Micros): RichText =>
  timeLeft === Infinity ? say`${message} is held` : say`${message} arrives ${formatDue(timeLeft)}`;

function waitText(wait: OperationWait, now: Micros): RichText {
  const server = S(wait.server);
  // `wait.at` is the arrival time of the message that the operation is waiting for.
  switch (wait.for) {
    case 'request':
      return say`${arrivalText(say`The request to ${server}`, wait.at - now)}.`;
    case 'answer':
    case 'readIndex':
      return say`${arrivalText(say`The ${wait.for === 'answer' ? 'response' : 'ReadIndex reply'} from ${server}`, wait.at - now)}.`;
    // A follower's ReadIndex request is in flight.
    case 'question':
      return say`${arrivalText('The ReadIndex request', wait.at - now)}.`;
    case 'session':
      return say`The client requested a session for an earlier write, and this write is queued until that session opens.`;
    case 'pause':
      return say`${server} rejected the request without naming a leader, so the client will retry shortly.`;
    case 'resume':
      return say`${server} is paused and cannot respond until it resumes.`;
    case 'disk':
      return say`${server} cannot respond until its disk write finishes.`;
    case 'crashed':
      return say`${server} crashed after receiving the request and has no record of the waiting client.`;
    case 'cut':
      return say`The link between the client and ${server} is cut.`;
    case 'lost':
      return say`Either the request or its response was lost, and the client cannot tell which.`;
    case 'questionLost':
      return say`${server} sent a ReadIndex request, but either the request or its reply was lost.`;
    case 'entry':
      return say`${server} has appended the command as entry ${wait.number} and will respond once it has applied that entry.`;
    case 'commit':
      return say`${server} cannot tell which entries are committed until its commitIndex reaches an entry from its current term. ${wait.number === 0 ? say`${server} has no entry from this term yet, but the next client write will create one.` : `The first entry from this term is entry ${wait.number}.`}`;
    case 'round':
      return say`${server} cannot be sure that it is still the leader until a majority acknowledges heartbeat round ${wait.number}.`;
    case 'apply':
      return say`${server} must first apply its log through entry ${wait.number}.`;
  }
}

function whyBehind(
  server: ServerId,
  newLeader: ServerId,
  { by: readMode }: StaleReadDiagnosis['answer'],
): readonly RichText[] {
  if (newLeader === 0) return [];
  return readMode === 'lease'
    ? [say`${S(newLeader)} was elected while ${S(server)} still considered its lease valid.`]
    : [say`${S(server)} had not learned that ${S(newLeader)} was elected in a later term.`];
}

export const CLIENT_EXPLANATION_TEXT = {
  noRequests: (client: number): RichText => say`C${client} has not sent any requests yet`,
  noResponse: ({ client, command }: PendingOperationDiagnosis): RichText =>
    say`C${client} has not received a response to ${commandName(command)} yet`,
  whyNoResponse: (
    {
      client,
      asked: contactedServer,
      registers: needsSession,
      wait,
      noLease: noLeaseReason,
      until: timeoutAt,
    }: PendingOperationDiagnosis,
    now: Micros,
  ): readonly RichText[] => [
    ...(needsSession ? [say`C${client} must first open a session.`] : []),
    ...(wait.server === contactedServer
      ? []
      : [say`${S(contactedServer)} has sent a ReadIndex request to ${S(wait.server)}.`]),
    ...(noLeaseReason === undefined ? [] : [noLeaseText(contactedServer, noLeaseReason)]),
    waitText(wait, now),
    ...(timeoutAt === Infinity || ('at' in wait && wait.at < timeoutAt)
      ? []
      : [say`The client will time out ${formatDue(timeoutAt - now)}.`]),
  ],
  stale: ({ answer: { client, key } }: StaleReadDiagnosis): RichText => say`C${client}'s read of ${key} is stale`,
  whyStale: ({ server, answer, newer: newerResult, newLeader }: StaleReadDiagnosis): readonly RichText[] => [
    say`Before this read began, C${newerResult.client} knew from its own ${newerResult.isRead ? 'read' : 'write'} that ${valueText(answer.key, newerResult.value)}.`,
    say`The newer value reflects the log through entry ${newerResult.index}, but ${S(server)} had ${answer.index === 0 ? 'not applied any entries' : `applied its log only through entry ${answer.index}`}.`,
    ...whyBehind(server, newLeader, answer),
  ],
};
