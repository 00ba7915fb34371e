/** Makes text from a log fit for the page, whatever its length and its characters. */

/** Keeps both ends, because the end of a Raft log matters most. */
export const shorten = (text: string, maxLength: number): string =>
  text.length <= maxLength ? text : `${text.slice(0, maxLength / 2)} … ${text.slice(-maxLength / 2)}`;

/** Characters that are invisible or that reorder the text around them. */
const CONTROLS = /[^\P{Cc}\t\n]|\p{Bidi_Control}/gu;

/** Copies plain data, and replaces the control characters in every string with a visible symbol. */
export function replaceControls<Value>(value: Value): Value {
  if (typeof value === 'string') return value.replace(CONTROLS, '\ufffd') as Value;
  if (Array.isArray(value)) return value.map(replaceControls) as Value;
  if (value?.constructor !== Object) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, replaceControls(item)])) as Value;
}
