/** Why a client has no answer yet, and why the one that it got is stale. */
import type { ServerId } from '../../raft/core/types.ts';
import type { OperationWait, PendingOperationDiagnosis, StaleReadDiagnosis } from '../../history/explain/types.ts';
import type { Micros } from '../../sim/state/types.ts';
import { valueText } from './client.ts';
import { noLeaseText } from './no-lease.ts';
import { formatSpan } from '../core/numbers.ts';
import { type RichText, S, say } from '../core/parts.ts';

/** When something ends that is under way: Infinity where nothing comes by itself. */
export const arrivalText = (what: string | RichText, left: Micros): RichText =>
  left === Infinity ? say`${what} is held` : say`${what} arrives in ${formatSpan(left)}`;

function waitText(wait: OperationWait, now: Micros): RichText {
  const server = S(wait.server);
  switch (wait.for) {
    case 'request':
      return say`${arrivalText(say`The request to ${server}`, wait.at - now)}.`;
    case 'answer':
    case 'readIndex':
      return say`${arrivalText(say`The answer of ${server}`, wait.at - now)}.`;
    case 'question':
      return say`${arrivalText('The question', wait.at - now)}.`;
    case 'session':
      return say`It has asked for one with another write, and keeps this one back.`;
    case 'pause':
      return say`${server} did not take the request, and named no leader. The client tries again shortly.`;
    case 'resume':
      return say`${server} stands still until you resume it.`;
    case 'disk':
      return say`${server} says nothing until its disk has finished.`;
    case 'crashed':
      return say`${server} has crashed since, and knows nothing of the client.`;
    case 'cut':
      return say`The link between the client and ${server} is cut.`;
    case 'lost':
      return say`The request or its answer is lost. The client cannot tell which.`;
    case 'questionLost':
      return say`${server} has asked for a readIndex, but the question or its answer is lost.`;
    case 'entry':
      return say`${server} has taken it as entry ${wait.number}, and replies once it has applied that entry.`;
    case 'commit':
      return say`${server} cannot know what is committed until its commitIndex reaches an entry from its own term. ${wait.number === 0 ? "It has none yet: a client's write brings one." : `That is entry ${wait.number}.`}`;
    case 'round':
      return say`${server} cannot know whether it still leads until a majority answers round ${wait.number} of its heartbeats.`;
    case 'apply':
      return say`${server} must first apply the log up to ${wait.number}.`;
  }
}

function whyBehind(server: ServerId, successor: ServerId, { by }: StaleReadDiagnosis['answer']): readonly RichText[] {
  if (successor === 0) return [];
  return by === 'lease'
    ? [say`${S(successor)} was elected while ${S(server)} still trusted its lease.`]
    : [say`${S(server)} had not heard that ${S(successor)} won a newer term.`];
}

export const CLIENT_EXPLANATION_TEXT = {
  nothingAsked: (client: number): RichText => say`C${client} has asked for nothing yet`,
  noAnswer: ({ client, command }: PendingOperationDiagnosis): RichText =>
    say`C${client} has no answer to ${command} yet`,
  whyNoAnswer: (
    { client, asked, registers, wait, noLease, until }: PendingOperationDiagnosis,
    now: Micros,
  ): readonly RichText[] => [
    ...(registers ? [say`C${client} must first get a session.`] : []),
    ...(wait.server === asked ? [] : [say`${S(asked)} has asked ${S(wait.server)} for a readIndex.`]),
    ...(noLease === undefined ? [] : [noLeaseText(asked, noLease)]),
    waitText(wait, now),
    ...(until === Infinity || ('at' in wait && wait.at < until)
      ? []
      : [say`The client's timeout ends in ${formatSpan(until - now)}.`]),
  ],
  stale: ({ answer: { client, key } }: StaleReadDiagnosis): RichText => say`C${client}'s read of ${key} is stale`,
  whyStale: ({ server, answer, newer, successor }: StaleReadDiagnosis): readonly RichText[] => [
    say`Before this read began, C${newer.client} knew from its own ${newer.isRead ? 'read' : 'write'} that ${valueText(answer.key, newer.value)}.`,
    say`That is so as of entry ${newer.index}, but ${S(server)} had applied ${answer.index === 0 ? 'nothing' : `only up to ${answer.index}`}.`,
    ...whyBehind(server, successor, answer),
  ],
};
