/** What clients have been told. */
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
    v.description('What clients know of their writes and reads, in the order in which they were made.'),
  ),
  check: ({ world }, wanted) =>
    describeMismatch('What clients know', list(wanted), list(operationsOf(world).map(({ outcome }) => outcome))),
});

export const answer = defineExpectation({
  id: 'answer',
  schema: v.pipe(
    recordSchema(
      '“answer”',
      clientSchema('Each name in “answer”'),
      v.nullable(textSchema('An answer')),
      '{ "C1": "2" }',
    ),
    v.description('What each client was told for its last operation; null for a read of a key without a value.'),
  ),
  check: ({ world }, wanted) =>
    Object.entries(wanted)
      .map(([name, value]) => {
        const last = operationsOf(world).findLast((operation) => operation.client === clientId(name));
        return describeMismatch(`The answer to ${name}`, valueText(value), answerText(last));
      })
      .filter((sentence) => sentence !== '')
      .join(' '),
});

export const waiting = defineExpectation({
  id: 'waiting',
  schema: v.pipe(clientListSchema('“waiting”'), v.description('These clients, and no others, wait for an answer.')),
  check: ({ world }, wanted) =>
    describeMismatch(
      'Who waits',
      namesText(wanted.map(clientId)),
      namesText(world.clients.open.map((one) => one.client)),
    ),
});

/** In the order of asking. */
const operationsOf = ({ clients: { closed, open } }: World): SimOperation[] =>
  [...toArray(closed), ...open].sort((a, b) => a.id - b.id);

const NO_ANSWER: Readonly<Record<Exclude<OperationOutcome, 'done'>, string>> = {
  pending: 'missing: it still waits',
  unknown: 'missing: the outcome is unknown',
  gaveUp: 'missing: it has given up',
};

function answerText(operation: SimOperation | undefined): string {
  if (operation === undefined) return 'missing: it has asked nothing';
  const { outcome, remark, result } = operation;
  return outcome === 'done' ? valueText(remark === 'noValue' ? null : result) : NO_ANSWER[outcome];
}

const valueText = (value: string | null): string => (value === null ? 'no value' : `“${value}”`);
const list = (outcomes: readonly string[]): string => outcomes.join(', ') || 'nothing';
const namesText = (ids: readonly number[]): string =>
  [...new Set(ids)]
    .sort((a, b) => a - b)
    .map(clientName)
    .join(' ') || 'nobody';
