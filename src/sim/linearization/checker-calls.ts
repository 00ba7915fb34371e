/** Converts a world's client operations to the input of the linearizability checker. */
import { toHistoryAction, initialWrites } from '../clients/client-history.ts';
import type { SimOperation } from '../state/operation.ts';
import { partitionPoint } from '../util/binary-search.ts';
import type { EventId } from '../state/types.ts';
import type { World } from '../state/world.ts';
import type { CheckerCall } from './record.ts';

export const operationKey = ({ command }: SimOperation): string => String(command['key']);
export const isWrite = ({ way }: SimOperation): boolean => way === null;

/** Converts an operation as its client knew it before `event`. If it had not succeeded by then, it has no response. */
export function toCheckerCall(operation: SimOperation, event: EventId = Infinity): CheckerCall {
  const { id, client, outcome, invokedBy, returnedBy } = operation;
  const called = { client, key: operationKey(operation), call: invokedBy };
  const recorded =
    outcome === 'done' && returnedBy < event
      ? { ...called, ...toHistoryAction(operation), return: returnedBy }
      : { ...called, ...toHistoryAction({ ...operation, outcome: 'pending' }) };
  return { id, recorded, operation };
}

export const initialCheckerCalls = (world: World, before?: EventId): CheckerCall[] =>
  initialWrites(world, before).map((recorded, i) => ({ id: -1 - i, recorded, operation: null }));

/** Returns the finished operations in order of completion, skipping the leading ones for which `tooEarly` is true. */
export function endedOperations(
  { clients: { closed } }: World,
  tooEarly: (operation: SimOperation) => boolean,
): SimOperation[] {
  const first = partitionPoint(0, closed.length, (position) => tooEarly(closed.items[position]!));
  return closed.items.slice(first, closed.length);
}
