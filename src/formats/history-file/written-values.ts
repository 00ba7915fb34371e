/**
 * Works out which values a history can store, to distinguish a stored value such as "timeout" from a status with the
 * same text.
 */
import { requestOf, valueWritten } from '../../linearizability/model.ts';
import type { RegisterAction, RegisterValue } from '../../linearizability/types.ts';

/** Returns false only if no order of the operations can store this text. */
export type MayBeStored = (text: string) => boolean;

/** `getActions` is called at most once, on first use. Most histories never need it. */
export function createMayBeStored(getActions: () => readonly RegisterAction[], initial: RegisterValue): MayBeStored {
  let test: MayBeStored | undefined;
  return (text) => (test ??= indexWrites(getActions(), initial))(text);
}

function indexWrites(actions: readonly RegisterAction[], initial: RegisterValue): MayBeStored {
  const whole = new Set([initial, ...actions.map((action) => valueWritten(requestOf(action)))]);
  const appended = new Set(actions.flatMap((action) => (action.op === 'append' ? action.value : [])));
  const lengths = [...new Set([...appended].map(({ length }) => length))];
  const hasIncrements = actions.some(({ op }) => op === 'increment');
  return (text) =>
    whole.has(text) ||
    (hasIncrements && /^-?\d+$/.test(text)) ||
    lengths.some((length) => appended.has(text.slice(-length)));
}
