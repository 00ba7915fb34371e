/** The clients' operations as the page sees them: the newest, those without an outcome among them. */
import { isStale } from '../../../sim/clients/stale-reads.ts';
import { clientStatusOf, type SimOperation, type World } from '../../../sim/index.ts';
import type { ClientOperationState } from './types.ts';

const NEWEST = 8;
/** A client's last outcome is looked for among so many: a frame must not cost more as the run grows. */
const SEARCHED = 400;

/** The last one of each client, and the newest others as far as there is room; oldest first. */
export function newestOperations({ clients }: World): readonly SimOperation[] {
  const { open, closed, all } = clients;
  const last = new Map(open.map((operation) => [operation.client, operation]));
  for (let i = closed.length - 1; i >= Math.max(0, closed.length - SEARCHED) && last.size < all.length; i--) {
    const operation = closed.items[i]!;
    if (!last.has(operation.client)) last.set(operation.client, operation);
  }
  const sent = new Set(last.values());
  const others = [...closed.items.slice(Math.max(0, closed.length - NEWEST), closed.length), ...open].sort(byAge);
  while (sent.size < NEWEST && others.length > 0) sent.add(others.pop()!);
  return [...sent].sort(byAge);
}

const byAge = (a: SimOperation, b: SimOperation): number => a.id - b.id;

export function clientOperation(world: World, operation: SimOperation): ClientOperationState {
  const { client, id, invokedAt, askedAt, returnedAt, outcome, result, attempts, way, remark, registers } = operation;
  return {
    ...clientStatusOf(operation),
    client,
    request: id,
    invokedAt,
    since: outcome === 'pending' ? askedAt : returnedAt,
    returnedAt,
    outcome,
    result,
    attempts,
    ...(way !== null && { way }),
    ...(remark !== '' && { remark }),
    ...(registers && { registers }),
    ...(isStale(world, operation) && { stale: true }),
  };
}
