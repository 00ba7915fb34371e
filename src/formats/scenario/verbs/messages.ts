/** What verbs have in common: messages are made to arrive, disks to finish, and it is said why that cannot be. */
import { formatList } from '../../../sim/util/english.ts';
import { notRunning } from '../../../sim/command-handlers/preconditions.ts';
import type { Envelope } from '../../../sim/state/envelope.ts';
import { commandRejectionText, type MessageId, messagesInFlight, nodeOf, type World } from '../../../sim/index.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import type { VerbContext } from './define.ts';

type Body = Envelope['body'];
type Type = Body['type'];
export type InFlightMessage<T extends Type> = Envelope & { readonly body: Extract<Body, { type: T }> };

/** What is on its way from one to the other, in the order of sending; `since`: the number of the first that counts. */
export function messagesBetween<T extends Type>(
  world: World,
  type: T,
  from: ServerId,
  to: ServerId,
  since: MessageId = 0,
): InFlightMessage<T>[] {
  return messagesInFlight(world).filter(
    (envelope): envelope is InFlightMessage<T> =>
      envelope.body.type === type && envelope.from === from && envelope.to === to && envelope.id >= since,
  );
}

/** Why a server cannot take part in anything; '' when it can. */
export function whyUnavailable(world: World, server: ServerId): string {
  const refusal = notRunning(world, server);
  return refusal === null ? '' : commandRejectionText(refusal);
}

/** A message arrives, and what its receiver writes because of it gets to the disk. */
export function deliverMessage(stage: VerbContext, { id, to }: Envelope): string {
  return stage.command('deliver', { message: id }) || finishWrites(stage, to);
}

/** Everything that a server's disk has under way; nothing for a client. */
export function finishWrites(stage: VerbContext, server: ServerId): string {
  while (server > 0 && nodeOf(stage.world, server).writes.length > 0) {
    const problem = stage.command('completeWrite', { server });
    if (problem !== '') return problem;
  }
  return '';
}

/** The first problem of several acts, which end there; '' when all are done. */
export function firstProblem<T>(items: readonly T[], act: (item: T) => string): string {
  for (const item of items) {
    const problem = act(item);
    if (problem !== '') return problem;
  }
  return '';
}

/** "S2 and S3" */
export const listServerNames = (servers: readonly ServerId[]): string =>
  formatList(
    servers.map((server) => `S${server}`),
    'and',
  );
