/** Finds the follower reads that a story sends to one server, but that another one serves. */
import { outcomesOf } from '#history/describe/event-row.ts';
import { eventsFrom, type History } from '#history/index.ts';
import { isSkipped, listActions } from '#history/steps/actions.ts';
import type { SimOperation } from '#sim/state/operation.ts';
import type { SimEvent } from '#sim/state/types.ts';
import { toArray } from '#sim/util/append-only-list.ts';
import { pathOfStep } from '../../endings.ts';
import type { LocatableFailure } from '../../file/failure-location.ts';
import type { Scenario } from '../../types.ts';

export function findReadHints(scenario: Scenario, history: History): readonly LocatableFailure[] {
  const hints: LocatableFailure[] = [];
  const steps = scenario.steps.flatMap(({ action }, step) => (action ? { verb: action.verb, step } : []));
  const actions = listActions(history);
  if (actions.some(isSkipped)) return hints;
  for (const read of toArray(history.end.clients.finishedOperations)) {
    if (read.readMode !== 'follower' || read.outcome !== 'done') continue;
    const position = actions.findLastIndex(({ start }) => start.events <= read.invokeEventId);
    // If a later step completes the read, the story is about its detour.
    if (read.responseEventId >= (actions[position + 1]?.start.events ?? Infinity)) continue;
    if (steps[position]?.verb !== 'read') continue;
    const { step } = steps[position];
    const problem = hintAbout(read, history);
    if (problem !== '') hints.push({ step, path: pathOfStep(scenario, step), problem });
  }
  return hints;
}

function hintAbout({ client, target, invokeEventId, responseEventId }: SimOperation, history: History): string {
  const rejectsRead = (event: SimEvent): boolean =>
    outcomesOf(event).some((outcome) => outcome.what === 'rejectsRead' && outcome.client === client);
  let isRejected = false;
  for (const event of eventsFrom(history, invokeEventId)) {
    const { id, server, after } = event;
    isRejected ||= server === target && rejectsRead(event);
    if (id < responseEventId) continue;
    if (!isRejected || server === target) break;
    const leader = after!.volatile.leaderId || server;
    return `S${target} rejected this read, and S${server} served it. To serve a read, S${target} must first hear from the current leader, as with “heartbeat S${leader}”.`;
  }
  return '';
}
