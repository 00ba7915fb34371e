/** The model run backwards: what a key must hold before an action, given what it must hold afterwards. */
import { getOrCreate } from './collections.ts';
import { incremented, MAX_DIGITS, NOT_A_NUMBER, matchesRecordedResult, valueAfter } from './model.ts';
import type { RegisterAction, RegisterValue } from './types.ts';

/**
 * A set of values. Without a `rule` it has just those `listed`; with one, `listed` are the exceptions to the rule.
 * Equal descriptions are the same object.
 */
export interface ValueCondition {
  readonly id: number;
  readonly rule: Rule | null;
  readonly listed: readonly RegisterValue[];
}

/** Admits a value that is not a number after each of these sequences. So the empty rule admits every value. */
type Rule = readonly (readonly RegisterAction[])[];

export const IMPOSSIBLE: ValueCondition = { id: 0, rule: null, listed: [] };
export const ANYTHING: ValueCondition = { id: 1, rule: [], listed: [] };

const admits = (rule: Rule | null, value: RegisterValue): boolean =>
  rule !== null && rule.every((actions) => incremented(actions.reduce((v, a) => valueAfter(a, v), value)) === null);

export const holdsForValue = ({ rule, listed }: ValueCondition, value: RegisterValue): boolean =>
  admits(rule, value) !== listed.includes(value);

/** True only if `b` holds for all values of `a`. */
export const implies = (a: ValueCondition, b: ValueCondition): boolean =>
  a === b || b === ANYTHING || (a.rule === null && a.listed.every((value) => holdsForValue(b, value)));

const CHARACTERS_PER_STEP = 64;

/** About what it costs to find a precondition of this one. */
export function stepsFor({ rule, listed }: ValueCondition): number {
  const size = 1 + listed.length + (rule?.reduce((sum, actions) => sum + 1 + actions.length, 0) ?? 0);
  return size * (size + Math.floor((listed[0]?.length ?? 0) / CHARACTERS_PER_STEP));
}

/** The weakest precondition: all values on which `action` gives its result and leaves `after` true. */
export type Precondition = (action: RegisterAction, after: ValueCondition) => ValueCondition;

/** `padded`: whether the key can come to hold a number such as 007 or -0. */
export function createPrecondition(padded: boolean): Precondition {
  const singles = new Map<RegisterValue, ValueCondition>();
  const others = new Map<RegisterValue, ValueCondition>();
  let nextId = ANYTHING.id + 1;
  return (action, after) => {
    const rule = ruleBefore(action, after);
    const listed: RegisterValue[] = [];
    for (const value of specialValues(action, after, padded)) {
      const fits = matchesRecordedResult(action, value) && holdsForValue(after, valueAfter(action, value));
      if (fits !== admits(rule, value) && !listed.includes(value)) listed.push(value);
    }
    if (listed.length === 0 && !rule?.length) return rule === null ? IMPOSSIBLE : ANYTHING;
    const create = (): ValueCondition => ({ id: nextId++, rule, listed });
    if (rule === null && listed.length === 1) return getOrCreate(singles, listed[0]!, create);
    return getOrCreate(others, JSON.stringify([rule, listed.sort()]), create);
  };
}

/** Right for all values but the special ones. */
function ruleBefore(action: RegisterAction, after: ValueCondition): Rule | null {
  const { rule } = after;
  switch (action.op) {
    case 'get':
      return action.result === undefined ? rule : null;
    case 'put':
      return holdsForValue(after, action.value) ? ANYTHING.rule : null;
    case 'delete':
      return action.result === undefined && holdsForValue(after, null) ? ANYTHING.rule : null;
    case 'cas':
      return action.result === true ? null : rule;
    case 'append':
      return rule && rule.map((actions) => [action, ...actions]);
    case 'increment':
      if (action.result === NOT_A_NUMBER) return rule && [[], ...rule.filter(({ length }) => length > 0)];
      if (action.result !== undefined) return null;
      return rule && rule.map((actions) => (actions.length === 0 ? actions : [action, ...actions]));
  }
}

/** The few values for which the model itself must be asked. */
function specialValues(
  action: RegisterAction,
  { rule, listed }: ValueCondition,
  padded: boolean,
): readonly RegisterValue[] {
  switch (action.op) {
    case 'get':
      return action.result === undefined ? listed : [action.result];
    case 'put':
      return [];
    case 'delete':
      return [action.result ?? null, null];
    case 'cas':
      return [action.from, ...listed];
    case 'append':
      return [null, ...listed.map((value) => value && value.slice(0, value.length - action.value.length))];
    case 'increment': {
      if (action.result === NOT_A_NUMBER) return listed;
      if (action.result !== undefined) return oneLess(action.result, padded);
      // A number stays a number, unless it becomes the largest one.
      const results = rule?.length ? [...listed, String(Number.MAX_SAFE_INTEGER)] : listed;
      return [...listed, ...results.flatMap((value) => oneLess(value, padded))];
    }
  }
}

/** Every spelling of the number before `value`. */
function oneLess(value: RegisterValue, padded: boolean): RegisterValue[] {
  if (value === null || !Number.isSafeInteger(Number(value))) return [];
  const number = Number(value) - 1;
  const spellings: RegisterValue[] = number === 0 ? ['0', null] : [String(number)];
  if (!padded) return spellings;
  for (let digits = String(Math.abs(number)); digits.length <= MAX_DIGITS; digits = `0${digits}`) {
    if (number >= 0) spellings.push(digits);
    if (number <= 0) spellings.push(`-${digits}`);
  }
  return spellings;
}
