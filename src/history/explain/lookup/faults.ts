/** Finds the commands that cut, heal, stop or restart links and servers. */
import { FIRST_CLIENT } from '#sim/commands/params.ts';
import { clientOfEnvelope } from '#sim/state/envelope.ts';
import type { History } from '../../record/history.ts';
import { CLIENT, type EventId, type RunCommand, type SimEvent } from '#sim/state/types.ts';
import type { ServerId } from '#raft/core/types.ts';
import { allVotersIn, configurationOf } from '#raft/core/configuration.ts';
import { isCut, nodeOf } from '#sim/state/world.ts';
import { lastCommand } from './commands.ts';
import { commandDefinition, type CommandName, setsStatus } from '#sim/commands/index.ts';

/** Whether the event is a command that cut the link from one server to another. */
export function cutsLink({ command, rejection }: SimEvent, from: ServerId, to: ServerId): boolean {
  return command !== null && rejection === null && cutsBetween(command, from, to);
}

const cutsBetween = ({ name, args }: RunCommand, from: ServerId, to: ServerId): boolean =>
  commandDefinition(name).cutsLink?.(args, from, to) === true;

export const restoresLink = ({ name, args }: RunCommand, from: ServerId, to: ServerId): boolean =>
  commandDefinition(name).restoresLink?.(args, from, to) === true;

const restoresEitherDirection = (command: RunCommand, a: ServerId, b: ServerId): boolean =>
  restoresLink(command, a, b) || restoresLink(command, b, a);

/** Whether the command restores a link between the two servers, or restarts or resumes `server`. */
export const reconnects = (command: RunCommand, server: ServerId, other: ServerId): boolean =>
  restoresEitherDirection(command, server, other) || setsStatus(command, server, 'up');

/** Whether the command cuts a link between the two servers, or stops `server`. */
export const separates = (command: RunCommand, server: ServerId, other: ServerId): boolean =>
  cutsBetween(command, server, other) ||
  cutsBetween(command, other, server) ||
  setsStatus(command, server, 'down', 'paused');

/** Whether the event crashed, paused or stalled `server`. */
export function stopsServer({ command, rejection }: SimEvent, server: ServerId): boolean {
  return command !== null && rejection === null && setsStatus(command, server, 'down', 'paused');
}

/** Whether the event is one of the named commands and was not rejected. */
export function isCommand({ command, rejection }: SimEvent, ...names: readonly CommandName[]): boolean {
  return command !== null && rejection === null && names.includes(command.name);
}

/** Returns the last command before `before` that cut the link. */
export function lastCut(history: History, before: EventId, from: ServerId, to: ServerId): SimEvent | null {
  return lastCommand(history, before, (command) => cutsBetween(command, from, to));
}

/** Returns the command that cut the link on which this event's message was lost, including a client's link. */
export function cutThatDropped(history: History, { id, envelope }: SimEvent): SimEvent | null {
  const { from, to } = envelope!;
  if (from !== CLIENT && to !== CLIENT) return lastCut(history, id, from, to);
  return lastCommand(
    history,
    id,
    ({ name, args }) => name === 'cutClient' && (args.client ?? FIRST_CLIENT) === clientOfEnvelope(envelope!),
  );
}

/** Returns the command that kept two servers from communicating just before `before`; null if it had been reversed. */
export function findActiveSeparatingFault(
  history: History,
  before: EventId,
  a: ServerId,
  b: ServerId,
): SimEvent | null {
  const separation = lastCommand(history, before, (command) => separates(command, a, b) || separates(command, b, a));
  if (separation === null) return null;
  const stoppedServer = [a, b].find((server) => stopsServer(separation, server));
  const reversal = lastCommand(history, before, (command) =>
    stoppedServer === undefined ? restoresEitherDirection(command, a, b) : setsStatus(command, stoppedServer, 'up'),
  );
  return reversal !== null && reversal.id > separation.id ? null : separation;
}

/** Returns the commands that now keep a leader from exchanging messages with its voters, oldest first. */
export function faultsBlockingLeader(history: History, leader: ServerId): readonly SimEvent[] {
  const { world } = history;
  const stopOf = (id: ServerId) =>
    lastCommand(history, world.events, (command) => setsStatus(command, id, 'down', 'paused'));
  const cutOf = (from: ServerId, to: ServerId) =>
    isCut(world, from, to) ? lastCut(history, world.events, from, to) : null;
  const { status, server } = nodeOf(world, leader);
  const faults = (status === 'up' ? allVotersIn(configurationOf(server, world.options)) : [leader])
    .flatMap((id) => (nodeOf(world, id).status === 'up' ? [cutOf(leader, id), cutOf(id, leader)] : [stopOf(id)]))
    .filter((fault) => fault !== null);
  return [...new Map(faults.map((fault) => [fault.id, fault])).values()].sort((a, b) => a.id - b.id);
}

/** Returns the server's last crash before `before`. */
export function lastCrash(history: History, before: EventId, server: ServerId): SimEvent | null {
  return lastCommand(history, before, (command) => setsStatus(command, server, 'down'));
}
