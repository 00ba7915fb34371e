/** Faults that stop nothing outright: a clock that drifts, a link that is flaky or slow. */
import type { ServerId } from '../../../raft/core/types.ts';
import type { History } from '../../record/history.ts';
import { ACCURATE_CLOCK } from '../../../sim/state/node.ts';
import type { EventId, RunCommand, SimEvent } from '../../../sim/state/types.ts';
import { lastCommand, reconnects } from './faults.ts';

/** The act that this event has felt: its timer ran by that clock, its message took that link. */
export function findDegradationCause(
  history: History,
  { id, kind, server, envelope, lost }: SimEvent,
): SimEvent | null {
  if (kind === 'timeout') return driftOf(history, id, server);
  if (envelope === null) return null;
  const { sentBy, from, to } = envelope;
  if (lost === 'loss') return findLinkDegradationEvent(history, sentBy, 'flakyLink', from, to);
  return kind === 'deliver' ? findLinkDegradationEvent(history, sentBy, 'slowLink', from, to) : null;
}

/** Null where the server's clock ran right just before `before`. */
export function driftOf(history: History, before: EventId, server: ServerId): SimEvent | null {
  const act = lastCommand(history, before, ({ name, args }) => name === 'drift' && args['server'] === server);
  return act?.command!.args['rate'] === ACCURATE_CLOCK.rate ? null : act;
}

/** Null where that direction has been healed since. */
export function findLinkDegradationEvent(
  history: History,
  before: EventId,
  fault: 'flakyLink' | 'slowLink',
  from: ServerId,
  to: ServerId,
): SimEvent | null {
  const act = lastCommand(history, before, (command: RunCommand) => {
    const { name, args } = command;
    if (name === fault || name === 'healOneWay') return args['from'] === from && args['to'] === to;
    return name.startsWith('heal') && reconnects(command, from, to);
  });
  return act?.command!.name === fault ? act : null;
}
