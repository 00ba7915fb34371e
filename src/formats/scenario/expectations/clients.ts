/**
 * Expectations about client operations and their responses. `check` returns '' if the expectation holds, and otherwise
 * a failure message.
 */
import * as v from 'valibot';
import type { SimOperation, OperationOutcome } from '../../../sim/state/operation.ts';
import { toArray, type World } from '../../../sim/index.ts';
import { clientSchema, clientId, clientName, clientListSchema } from '../values/clients.ts';
import { listSchema, recordSchema, textSchema, keywordSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { describeMismatch } from './helpers.ts';

const OUTCOMES = ['pending', 'done', 'unknown', 'gaveUp'] as const;
const MAX_COUNT = 1000;

export const clients = defineExpectation({
  id: 'clients',
  schema: v.pipe(
    listSchema('“clients”', keywordSchema('An outcome', OUTCOMES), MAX_COUNT),
    v.description('The outcome of each client operation, in the order that the operations were submitted.'),
  ),
  check: ({ world }, expected) =>
    describeMismatch(
      'Client outcomes',
      outcomeListText(expected),
      outcomeListText(operationsOf(world).map(({ outcome }) => outcome)),
    ),
});

export const response = defineExpectation({
  id: 'response',
  schema: v.pipe(
    recordSchema(
      '“response”',
      clientSchema('Each key in “response”'),
      v.nullable(textSchema('A response')),
      '{ "C1": "2" }',
    ),
    v.description('The result of each client’s last operation. Use null for a read of a key that has no value.'),
  ),
  check: ({ world }, expected) =>
    Object.entries(expected)
      .map(([name, value]) => {
        const lastOperation = operationsOf(world).findLast((operation) => operation.client === clientId(name));
        return describeMismatch(`Response to ${name}`, valueText(value), responseText(lastOperation));
      })
      .filter((sentence) => sentence !== '')
      .join(' '),
});

export const waiting = defineExpectation({
  id: 'waiting',
  schema: v.pipe(
    clientListSchema('“waiting”'),
    v.description('The complete list of clients that are waiting for a response.'),
  ),
  check: ({ world }, expected) =>
    describeMismatch(
      'Waiting clients',
      clientNamesText(expected.map(clientId)),
      clientNamesText(world.clients.pendingOperations.map((operation) => operation.client)),
    ),
});

/** Returns all client operations in the order in which they were submitted. */
const operationsOf = ({ clients: { finishedOperations, pendingOperations } }: World): SimOperation[] =>
  [...toArray(finishedOperations), ...pendingOperations].sort((a, b) => a.id - b.id);

const NO_RESPONSE: Readonly<Record<Exclude<OperationOutcome, 'done'>, string>> = {
  pending: 'no response (the client is still waiting)',
  unknown: 'no response (the outcome is unknown)',
  gaveUp: 'no response (the client gave up)',
};

function responseText(operation: SimOperation | undefined): string {
  if (operation === undefined) return 'no response (the client has sent no request)';
  const { outcome, remark, result } = operation;
  // The remark `noValue` marks a read of a key that has no value.
  return outcome === 'done' ? valueText(remark === 'noValue' ? null : result) : NO_RESPONSE[outcome];
}

const valueText = (value: string | null): string => (value === null ? 'no value' : `“${value}”`);
const outcomeListText = (outcomes: readonly string[]): string => outcomes.join(', ') || 'none';
const clientNamesText = (ids: readonly number[]): string =>
  [...new Set(ids)]
    .sort((a, b) => a - b)
    .map(clientName)
    .join(' ') || 'none';
