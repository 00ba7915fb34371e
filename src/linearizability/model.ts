/** The sequential specification: what one key does when operations come one at a time. */
import type { RegisterAction, RegisterValue } from './types.ts';

export const NOT_A_NUMBER = 'not a number';
export const MAX_DIGITS = 16;
const WHOLE_NUMBER = new RegExp(`^-?[0-9]{1,${MAX_DIGITS}}$`);

/** The next whole number, counting from 0 for no value; null where there is none that a double holds exactly. */
export function incremented(value: RegisterValue): string | null {
  if (value !== null && !WHOLE_NUMBER.test(value)) return null;
  const next = Number(value) + 1;
  return Number.isSafeInteger(next) ? String(next) : null;
}

export function valueAfter(action: RegisterAction, value: RegisterValue): RegisterValue {
  switch (action.op) {
    case 'get':
      return value;
    case 'put':
      return action.value;
    case 'append':
      return (value ?? '') + action.value;
    case 'cas':
      return value === action.from ? action.to : value;
    case 'delete':
      return null;
    case 'increment':
      return incremented(value) ?? value;
  }
}

export const resultOf = (action: RegisterAction): RegisterValue | boolean | undefined =>
  action.op === 'put' || action.op === 'append' ? undefined : action.result;

/** Whether the action gives its recorded result when it finds `value`. An unknown result always fits. */
export function matchesRecordedResult(action: RegisterAction, value: RegisterValue): boolean {
  const result = resultOf(action);
  if (result === undefined) return true;
  if (action.op === 'cas') return result === (value === action.from);
  if (action.op === 'increment') return result === (incremented(value) ?? NOT_A_NUMBER);
  return result === value || (action.op === 'delete' && result === (value ?? ''));
}

/** Whether it is known to have left the value alone. */
export const isReadOnly = (action: RegisterAction): boolean =>
  action.op === 'get' || resultOf(action) === (action.op === 'increment' ? NOT_A_NUMBER : false);

/** The value that the action names as the one it writes; undefined if it names none. */
export function valueWritten(action: RegisterAction): RegisterValue | undefined {
  if (isReadOnly(action) || action.op === 'append') return undefined;
  if (action.op === 'increment') return action.result;
  return action.op === 'cas' ? action.to : valueAfter(action, null);
}

/** The value that the key is known to hold after the action; undefined if its answer does not tell. */
export function knownValueAfter(action: RegisterAction): RegisterValue | undefined {
  if (action.op === 'get') return action.result;
  return action.op === 'cas' && action.result === undefined ? undefined : valueWritten(action);
}

/** What was asked, without the answer. */
export function requestOf(action: RegisterAction): RegisterAction {
  if (action.op === 'put') return { op: 'put', value: action.value };
  if (action.op === 'append') return { op: 'append', value: action.value };
  return action.op === 'cas' ? { op: 'cas', from: action.from, to: action.to } : { op: action.op };
}
