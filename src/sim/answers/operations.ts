/** A world's operations in the forms that the checker and the page take. */
import { actionOf, initialWrites } from '../clients/history.ts';
import type { Operation } from '../clients/operation.ts';
import { firstNot } from '../history/sorted.ts';
import type { EventId } from '../types.ts';
import type { World } from '../world.ts';
import type { Call } from './record.ts';
import type { Bar } from './types.ts';

export const keyOf = ({ command }: Operation): string => String(command['key']);
export const isWrite = ({ way }: Operation): boolean => way === null;

/** As its client knew it before `event`. */
export function callOf(operation: Operation, event: EventId = Infinity): Call {
  const { id, client, outcome, invokedBy, returnedBy } = operation;
  const called = { client, key: keyOf(operation), call: invokedBy };
  const recorded =
    outcome === 'done' && returnedBy < event
      ? { ...called, ...actionOf(operation), return: returnedBy }
      : { ...called, ...actionOf({ ...operation, outcome: 'pending' }) };
  return { id, recorded, operation };
}

export const initialCalls = (world: World, before?: EventId): Call[] =>
  initialWrites(world, before).map((recorded, i) => ({ id: -1 - i, recorded, operation: null }));

/** Those that have ended, in that order, without the first ones that are `tooEarly`. */
export function endedOperations({ clients: { closed } }: World, tooEarly: (one: Operation) => boolean): Operation[] {
  const first = firstNot(0, closed.length, (place) => tooEarly(closed.items[place]!));
  return closed.items.slice(first, closed.length);
}

export function barOf(operation: Operation): Bar {
  const { id, client, command, outcome, result, remark, invokedAt, invokedBy, returnedAt, returnedBy } = operation;
  const op = command['op'] as Bar['op'];
  const hasValue = outcome === 'done' && (op === 'get' ? remark !== 'noValue' : result !== '');
  const value = op === 'set' ? String(command['value']) : hasValue ? result : null;
  const end = outcome === 'pending' ? { to: Infinity, event: invokedBy } : { to: returnedAt, event: returnedBy };
  const { retries } = operation;
  const trouble = { ...(retries > 0 && { retries }), ...(remark === 'expired' && { expired: true as const }) };
  return { id, client, op, key: keyOf(operation), value, outcome, from: invokedAt, ...end, ...trouble };
}
