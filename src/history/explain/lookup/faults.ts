/** Finds the commands that cut, heal, stop or restart links and servers. */
import { FIRST_CLIENT } from '../../../sim/commands/params.ts';
import { clientOfEnvelope } from '../../../sim/state/envelope.ts';
import type { History } from '../../record/history.ts';
import { countWhile } from '../../../sim/util/binary-search.ts';
import { CLIENT, type EventId, type RunCommand, type SimEvent } from '../../../sim/state/types.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import { eventOf } from './events.ts';

/** Whether the event is a command that cut the link from one server to another. */
export function cutsLink({ command, rejection }: SimEvent, from: ServerId, to: ServerId): boolean {
  return command !== null && rejection === null && cutsBetween(command, from, to);
}

function cutsBetween({ name, args }: Pick<RunCommand, 'name' | 'args'>, from: ServerId, to: ServerId): boolean {
  switch (name) {
    case 'cut':
      return (args['a'] === from && args['b'] === to) || (args['a'] === to && args['b'] === from);
    case 'cutOneWay':
      return args['from'] === from && args['to'] === to;
    case 'partition': {
      const sides = args['sides'] as readonly (readonly ServerId[])[];
      return sideOf(sides, from) !== sideOf(sides, to);
    }
    default:
      return false;
  }
}

/** Whether the command restores the link between the two servers, or restarts or resumes `server`. */
export function reconnects({ name, args }: RunCommand, server: ServerId, other: ServerId): boolean {
  const isPair = (a: unknown, b: unknown) => (a === server && b === other) || (a === other && b === server);
  switch (name) {
    case 'healAll':
      return true;
    case 'healLink':
      return isPair(args['a'], args['b']);
    case 'healOneWay':
      return isPair(args['from'], args['to']);
    case 'partition':
      return !separates({ name, args }, server, other);
    case 'restart':
    case 'resume':
      return args['server'] === server;
    default:
      return false;
  }
}

/** Whether the command cuts a link between the two servers, or stops `server`. */
export const separates = (command: Pick<RunCommand, 'name' | 'args'>, server: ServerId, other: ServerId): boolean =>
  cutsBetween(command, server, other) ||
  cutsBetween(command, other, server) ||
  (/^(crash|pause|stall)$/.test(command.name) && command.args['server'] === server);

/** Servers that a partition does not list form one additional side, with index -1. */
const sideOf = (sides: readonly (readonly ServerId[])[], server: ServerId): number =>
  sides.findIndex((side) => side.includes(server));

/** Whether the event crashed, paused or stalled `server`. A stall is a pause during which the clock keeps running. */
export function stopsServer(event: SimEvent, server: ServerId): boolean {
  return isCommand(event, 'crash', 'pause', 'stall') && event.server === server;
}

/** Whether the event is one of the named commands and was not rejected. */
export function isCommand({ command, rejection }: SimEvent, ...names: readonly string[]): boolean {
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
    ({ name, args }) => name === 'cutClient' && (args['client'] ?? FIRST_CLIENT) === clientOfEnvelope(envelope!),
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
  const isStop = stopsServer(separation, separation.server);
  const reversal = lastCommand(history, before, (command) => {
    const isStart = command.name === 'restart' || command.name === 'resume';
    return isStop ? isStart && command.args['server'] === separation.server : !isStart && reconnects(command, a, b);
  });
  return reversal !== null && reversal.id > separation.id ? null : separation;
}

/** Returns the server's last crash before `before`. */
export function lastCrash(history: History, before: EventId, server: ServerId): SimEvent | null {
  return lastCommand(history, before, ({ name, args }) => name === 'crash' && args['server'] === server);
}

/**
 * Returns the last matching command before `before` that was not rejected. It searches the run's command list, so only
 * matching events have to be replayed.
 */
export function lastCommand(
  history: History,
  before: EventId,
  matches: (command: RunCommand) => boolean,
): SimEvent | null {
  const { end: worldAtEnd, commandEventIds } = history;
  for (let position = countWhile(commandEventIds, (id) => id < before) - 1; position >= 0; position--) {
    const event = matches(worldAtEnd.run.commands[position]!) ? eventOf(history, commandEventIds[position]!) : null;
    if (event !== null && event.rejection === null) return event;
  }
  return null;
}
