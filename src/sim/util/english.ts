/** Numbers and lists in English sentences. */

export const plural = (n: number, singular: string, pluralForm: string): string => (n === 1 ? singular : pluralForm);

/** "1 entry", "3 entries" */
export const pluralize = (n: number, singular: string, pluralForm: string): string =>
  `${n} ${plural(n, singular, pluralForm)}`;

/** "a", "a and b", "a, b and c" */
export const formatList = (items: readonly string[], conjunction: 'and' | 'or'): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} ${conjunction} ${items.at(-1)}`;

/** "S1, S2 and S4" */
export const serverNames = (ids: readonly number[], conjunction: 'and' | 'or' = 'and'): string =>
  formatList(
    ids.map((id) => `S${id}`),
    conjunction,
  );

/** Sorted server ids as ranges, which stay short in a large cluster: "S1–3", "S1, S3–5". */
export function serversText(ids: readonly number[]): string {
  const ranges: number[][] = [];
  for (const id of ids) {
    const lastRange = ranges.at(-1);
    if (lastRange?.at(-1) === id - 1) lastRange.push(id);
    else ranges.push([id]);
  }
  const texts = ranges.map((range) => {
    const [first, last] = [range[0]!, range.at(-1)!];
    if (range.length === 1) return `S${first}`;
    return range.length === 2 ? `S${first}, S${last}` : `S${first}–${last}`;
  });
  return texts.length === 0 ? 'none' : texts.join(', ');
}

/** A set of servers in little space: "{S1–3}". */
export const shortServerSet = (ids: readonly number[]): string => `{${serversText(ids)}}`;

/** A sentence replaces a longer list of servers with a count. */
export const MAX_NAMED_SERVERS = 4;

/** Larger sets are written as ranges. */
const MAX_LISTED_SERVERS = 9;

/** A configuration or a quorum: "{S1, S2, S3}", or "{S1–25}" in a large cluster. */
export function serverSet(ids: readonly number[]): string {
  const sortedIds = ids.toSorted((a, b) => a - b);
  return `{${sortedIds.length > MAX_LISTED_SERVERS ? serversText(sortedIds) : sortedIds.map((id) => `S${id}`).join(', ')}}`;
}

/** "S1, S2 and S4", or "S2–51" if the list would be long. */
export const shortServerNames = (ids: readonly number[]): string =>
  ids.length > MAX_LISTED_SERVERS ? serversText(ids.toSorted((a, b) => a - b)) : serverNames(ids);

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const splitSentences = (text: string): readonly string[] => text.split(/(?<=\.) (?=[A-Z])/);

/** "Majority" always means more than half, which a rule that is off can make too many or too few. */
export const quorumTerm = (isResized = false): string => (isResized ? 'quorum' : 'majority');
