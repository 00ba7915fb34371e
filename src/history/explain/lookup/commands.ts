import type { EventId, RunCommand, SimEvent } from '#sim/state/types.ts';
import { countWhile } from '#sim/util/binary-search.ts';
import type { History } from '../../record/history.ts';
import { eventOf } from './events.ts';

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
