/** A world's operations in the forms that the checker and the page take. */
import { toHistoryAction, initialWrites } from '../clients/client-history.ts';
import type { SimOperation } from '../state/operation.ts';
import { partitionPoint } from '../util/binary-search.ts';
import type { EventId } from '../state/types.ts';
import type { World } from '../state/world.ts';
import type { CheckerCall } from './record.ts';
import type { OperationBar } from '../../history/client-verdict.ts';

export const operationKey = ({ command }: SimOperation): string => String(command['key']);
export const isWrite = ({ way }: SimOperation): boolean => way === null;

/** As its client knew it before `event`. */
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

/** Those that have ended, in that order, without the first ones that are `tooEarly`. */
export function endedOperations(
  { clients: { closed } }: World,
  tooEarly: (one: SimOperation) => boolean,
): SimOperation[] {
  const first = partitionPoint(0, closed.length, (place) => tooEarly(closed.items[place]!));
  return closed.items.slice(first, closed.length);
}

export function toOperationBar(operation: SimOperation): OperationBar {
  const { id, client, command, outcome, result, remark, invokedAt, invokedBy, returnedAt, returnedBy } = operation;
  const op = command['op'] as OperationBar['op'];
  const hasValue = outcome === 'done' && (op === 'get' ? remark !== 'noValue' : result !== '');
  const value = op === 'set' ? String(command['value']) : hasValue ? result : null;
  const end = outcome === 'pending' ? { to: Infinity, event: invokedBy } : { to: returnedAt, event: returnedBy };
  const { retries } = operation;
  const trouble = { ...(retries > 0 && { retries }), ...(remark === 'expired' && { expired: true as const }) };
  return { id, client, op, key: operationKey(operation), value, outcome, from: invokedAt, ...end, ...trouble };
}
