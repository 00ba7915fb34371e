/** Numbers and lists in English sentences, for every room that has words. */

export const plural = (n: number, one: string, many: string): string => (n === 1 ? one : many);

/** "1 entry", "3 entries" */
export const pluralize = (n: number, one: string, many: string): string => `${n} ${plural(n, one, many)}`;

/** "a", "a and b", "a, b and c" */
export const formatList = (items: readonly string[], word: 'and' | 'or'): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} ${word} ${items.at(-1)}`;

/** "S1, S2 and S4" */
export const serverNames = (ids: readonly number[], word: 'and' | 'or' = 'and'): string =>
  formatList(
    ids.map((id) => `S${id}`),
    word,
  );
