/** The history of one key, prepared once for all searches in it. */
import { type Bar, isAnswered } from './bars.ts';
import { firstWhere, remembered } from './collections.ts';
import { createPrecondition, type Precondition } from './conditions.ts';
import { requestOf, resultOf, valueWritten } from './model.ts';
import type { Action, Operation, Value } from './types.ts';
import { Writes } from './writes.ts';

export interface Register {
  readonly initial: Value;
  /** By position. */
  readonly bars: readonly Bar[];
  readonly answered: readonly Bar[];
  readonly writes: Writes;
  readonly precondition: Precondition;
}

/** `indexes`: the operations of `history` that belong to the key. */
export function createRegister(history: readonly Operation[], indexes: readonly number[], initial: Value): Register {
  const sorted = indexes.toSorted((a, b) => history[b]!.call - history[a]!.call || b - a);
  const calls = sorted.map((index) => history[index]!.call);
  const requests = new Map<string, Action>();
  const answers = new Map<Action, Map<Value | boolean, Action>>();
  const bars = sorted.map((index, closes): Bar => {
    const operation = history[index]!;
    const end = operation.return ?? Infinity;
    const asked = requestOf(operation);
    const request = remembered(requests, nameOf(asked), () => asked);
    const result = operation.return === undefined ? undefined : resultOf(operation);
    let answer = request;
    if (result !== undefined) {
      const byResult = remembered(answers, request, () => new Map<Value | boolean, Action>());
      answer = remembered(byResult, result, () => operation);
    }
    return { operation, index, opens: firstWhere(closes, (i) => calls[i]! <= end), closes, request, answer };
  });
  const padded =
    isPadded(initial) || bars.some(({ request }) => request.op === 'append' || isPadded(valueWritten(request)));
  return {
    initial,
    bars,
    answered: bars.filter(isAnswered),
    writes: new Writes(bars, initial),
    precondition: createPrecondition(padded),
  };
}

const isPadded = (value: Value | undefined): boolean => /^(-0|0\d)/.test(value ?? '');

/** Equal for equal requests. */
function nameOf(request: Action): string {
  if (request.op === 'cas') return JSON.stringify([request.from, request.to]);
  return 'value' in request && request.value !== null ? `${request.op} ${request.value}` : request.op;
}
