/** Finds faults that degrade the cluster without stopping anything: clock drift, and flaky or slow links. */
import type { ServerId } from '#raft/core/types.ts';
import type { History } from '../../record/history.ts';
import { ACCURATE_CLOCK } from '#sim/state/node.ts';
import type { EventId, RunCommand, SimEvent } from '#sim/state/types.ts';
import { restoresLink } from './faults.ts';
import { lastCommand } from './commands.ts';

/**
 * Returns the command that made this event's clock drift, or made its message's link flaky or slow; null if there is
 * none.
 */
export function findDegradationCause(
  history: History,
  { id, kind, server, envelope, lossReason }: SimEvent,
): SimEvent | null {
  if (kind === 'timeout') return activeDriftCommand(history, id, server);
  if (envelope === null) return null;
  const { sendEventId, from, to } = envelope;
  // 'loss' means that the network dropped the message at random.
  if (lossReason === 'loss') return findLinkDegradationEvent(history, sendEventId, 'flakyLink', from, to);
  return kind === 'deliver' ? findLinkDegradationEvent(history, sendEventId, 'slowLink', from, to) : null;
}

/** Returns the drift command that was in effect just before the event `before`; null if the server's clock was accurate. */
export function activeDriftCommand(history: History, before: EventId, server: ServerId): SimEvent | null {
  const event = lastCommand(history, before, ({ name, args }) => name === 'drift' && args.server === server);
  return event?.command?.name === 'drift' && event.command.args.rate === ACCURATE_CLOCK.ratePercent ? null : event;
}

/**
 * Returns the command that made the link flaky or slow; null if there is none or that direction has been healed since.
 */
export function findLinkDegradationEvent(
  history: History,
  before: EventId,
  fault: 'flakyLink' | 'slowLink',
  from: ServerId,
  to: ServerId,
): SimEvent | null {
  const event = lastCommand(history, before, (command: RunCommand) => {
    const { name, args } = command;
    if (name === fault) return args.from === from && args.to === to;
    // A partition undoes earlier cuts, but leaves a link flaky or slow.
    return name !== 'partition' && restoresLink(command, from, to);
  });
  return event?.command!.name === fault ? event : null;
}
