/** What the user's acts do to a link or a server, read off the commands themselves. */
import { FIRST_CLIENT } from '../../../sim/commands/params.ts';
import { clientOfEnvelope } from '../../../sim/state/envelope.ts';
import type { History } from '../../record/history.ts';
import { countWhile } from '../../../sim/util/binary-search.ts';
import { CLIENT, type EventId, type RunCommand, type SimEvent } from '../../../sim/state/types.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import { eventOf } from './events.ts';

/** Whether the event is the user's cutting of the way from one server to another. */
export function cutsLink({ command, refusal }: SimEvent, from: ServerId, to: ServerId): boolean {
  return command !== null && refusal === null && cutsBetween(command, from, to);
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

/** Whether the act opens the way between two servers, or brings `server` back, which was left behind. */
export function reconnects({ name, args }: RunCommand, server: ServerId, other: ServerId): boolean {
  const are = (a: unknown, b: unknown) => (a === server && b === other) || (a === other && b === server);
  switch (name) {
    case 'healAll':
      return true;
    case 'healLink':
      return are(args['a'], args['b']);
    case 'healOneWay':
      return are(args['from'], args['to']);
    case 'partition':
      return !separates({ name, args }, server, other);
    case 'restart':
    case 'resume':
      return args['server'] === server;
    default:
      return false;
  }
}

/** Whether the act keeps `server` from talking with the other one: it cuts a way between them, or stops the server. */
export const separates = (command: Pick<RunCommand, 'name' | 'args'>, server: ServerId, other: ServerId): boolean =>
  cutsBetween(command, server, other) ||
  cutsBetween(command, other, server) ||
  (/^(crash|pause|stall)$/.test(command.name) && command.args['server'] === server);

/** Servers that a partition leaves out are on one side more. */
const sideOf = (sides: readonly (readonly ServerId[])[], server: ServerId): number =>
  sides.findIndex((side) => side.includes(server));

/** Whether the event took `server` out: it went down, or stands still. */
export function stopsServer(event: SimEvent, server: ServerId): boolean {
  return isCommand(event, 'crash', 'pause', 'stall') && event.server === server;
}

/** Whether the event is one of these acts, carried out. */
export function isCommand({ command, refusal }: SimEvent, ...names: readonly string[]): boolean {
  return command !== null && refusal === null && names.includes(command.name);
}

/** The last act before `before` that cut the way. */
export function lastCut(history: History, before: EventId, from: ServerId, to: ServerId): SimEvent | null {
  return lastCommand(history, before, (command) => cutsBetween(command, from, to));
}

/** The act that cut the link on which this event's message is lost, a client's link too. */
export function cutThatDropped(history: History, { id, envelope }: SimEvent): SimEvent | null {
  const { from, to } = envelope!;
  if (from !== CLIENT && to !== CLIENT) return lastCut(history, id, from, to);
  return lastCommand(
    history,
    id,
    ({ name, args }) => name === 'cutClient' && (args['client'] ?? FIRST_CLIENT) === clientOfEnvelope(envelope!),
  );
}

/** The act that kept two servers from talking just before `before`; null where the last such act is undone. */
export function activeSeparation(history: History, before: EventId, a: ServerId, b: ServerId): SimEvent | null {
  const act = lastCommand(history, before, (command) => separates(command, a, b) || separates(command, b, a));
  if (act === null) return null;
  const isStop = stopsServer(act, act.server);
  const undone = lastCommand(history, before, (command) => {
    const isStart = command.name === 'restart' || command.name === 'resume';
    return isStop ? isStart && command.args['server'] === act.server : !isStart && reconnects(command, a, b);
  });
  return undone !== null && undone.id > act.id ? null : act;
}

/** The crash that a server had not come back from at `before`. */
export function lastCrash(history: History, before: EventId, server: ServerId): SimEvent | null {
  return lastCommand(history, before, ({ name, args }) => name === 'crash' && args['server'] === server);
}

/** The last such act before `before` that was carried out. The run lists them all, so no segment is made again to look. */
export function lastCommand(
  history: History,
  before: EventId,
  fits: (command: RunCommand) => boolean,
): SimEvent | null {
  const { end, commandEvents } = history;
  for (let place = countWhile(commandEvents, (id) => id < before) - 1; place >= 0; place--) {
    const event = fits(end.run.commands[place]!) ? eventOf(history, commandEvents[place]!) : null;
    if (event !== null && event.refusal === null) return event;
  }
  return null;
}
