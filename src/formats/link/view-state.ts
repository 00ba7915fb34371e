/** What travels of what the sender looked at: by name in readable links, by position in others. */
import type { LinkViewState } from './types.ts';

/** At most so many characters in what the sender called it. */
const LONGEST_TITLE = 80;

/** Position is the place in a link's payload: the list only grows at its end. `name` is that in a readable link. */
export const VIEW_STATE_FIELDS: readonly { readonly key: keyof LinkViewState; readonly name: string }[] = [
  { key: 'view', name: 'view' },
  { key: 'tab', name: 'tab' },
  { key: 'selection', name: 'select' },
  { key: 'as', name: 'as' },
  { key: 'rule', name: 'rule' },
];

/** By position; what is left out is 0. */
export function encodeViewState(look: LinkViewState): readonly unknown[] {
  const values: unknown[] = VIEW_STATE_FIELDS.map(({ key }) => look[key] ?? 0);
  while (values.at(-1) === 0) values.pop();
  return values;
}

/** On one line, and short: it is shown, never put into markup. What joins letters and emoji stays. */
export function cleanTitle(title: unknown): string {
  if (typeof title !== 'string') return '';
  return [...title.replaceAll(/(?:(?![\u200c\u200d])[\p{C}\s])+/gu, ' ').trim()].slice(0, LONGEST_TITLE).join('');
}
