/** Selects and describes the client operations that a frame includes: the newest ones, whether finished or pending. */
import { isStale } from '../../../sim/clients/stale-reads.ts';
import { clientStatusOf, type SimOperation, type World } from '../../../sim/index.ts';
import type { ClientOperationState } from './types.ts';

const MAX_OPERATIONS = 8;
/** Limits the search for each client's last operation, so that frames don't get slower as the run grows. */
const MAX_SEARCHED_OPERATIONS = 400;

/** Returns each client's last operation, plus the newest other operations up to `MAX_OPERATIONS`, oldest first. */
export function newestOperations({ clients }: World): readonly SimOperation[] {
  const { open, closed, all } = clients;
  const last = new Map(open.map((operation) => [operation.client, operation]));
  for (
    let i = closed.length - 1;
    i >= Math.max(0, closed.length - MAX_SEARCHED_OPERATIONS) && last.size < all.length;
    i--
  ) {
    const operation = closed.items[i]!;
    if (!last.has(operation.client)) last.set(operation.client, operation);
  }
  const sent = new Set(last.values());
  const others = [...closed.items.slice(Math.max(0, closed.length - MAX_OPERATIONS), closed.length), ...open].sort(
    byAge,
  );
  while (sent.size < MAX_OPERATIONS && others.length > 0) sent.add(others.pop()!);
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
