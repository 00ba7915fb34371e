/**
 * Selects and describes the client operations that a frame includes: the newest ones, whether finished or pending. A
 * frame is the state update that the worker sends to the page.
 */
import { isStale } from '../../../sim/clients/stale-reads.ts';
import { clientStatusOf, type SimOperation, type World } from '../../../sim/index.ts';
import type { ClientOperationState } from './types.ts';

const MAX_OPERATIONS = 8;
/** Limits the search for each client's last operation, so that frames don't get slower as the run grows. */
const MAX_SEARCHED_OPERATIONS = 400;

/** Returns each client's last operation, plus the newest other operations up to `MAX_OPERATIONS`, oldest first. */
export function newestOperations({ clients }: World): readonly SimOperation[] {
  const { pendingOperations: openOperations, finishedOperations: closedOperations, all: allClients } = clients;
  const lastByClient = new Map(openOperations.map((operation) => [operation.client, operation]));
  for (
    let i = closedOperations.length - 1;
    i >= Math.max(0, closedOperations.length - MAX_SEARCHED_OPERATIONS) && lastByClient.size < allClients.length;
    i--
  ) {
    const operation = closedOperations.items[i]!;
    if (!lastByClient.has(operation.client)) lastByClient.set(operation.client, operation);
  }
  const selectedOperations = new Set(lastByClient.values());
  const recentOperations = [
    ...closedOperations.items.slice(Math.max(0, closedOperations.length - MAX_OPERATIONS), closedOperations.length),
    ...openOperations,
  ].sort(byAge);
  while (selectedOperations.size < MAX_OPERATIONS && recentOperations.length > 0)
    selectedOperations.add(recentOperations.pop()!);
  return [...selectedOperations].sort(byAge);
}

const byAge = (a: SimOperation, b: SimOperation): number => a.id - b.id;

export function clientOperation(world: World, operation: SimOperation): ClientOperationState {
  const {
    client,
    id,
    invokedAt,
    lastRequestAt,
    returnedAt,
    outcome,
    result,
    attempts,
    readMode,
    remark,
    needsSession,
  } = operation;
  return {
    ...clientStatusOf(operation),
    client,
    request: id,
    invokedAt,
    stateChangedAt: outcome === 'pending' ? lastRequestAt : returnedAt,
    returnedAt,
    outcome,
    result,
    attempts,
    ...(readMode !== null && { readMode }),
    ...(remark !== '' && { remark }),
    // Set while the client is requesting a session for this operation.
    ...(needsSession && { isOpeningSession: needsSession }),
    ...(isStale(world, operation) && { isStale: true }),
  };
}
