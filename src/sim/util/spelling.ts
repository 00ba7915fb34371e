/** Suggests the nearest known word for a misspelled one. */
import { formatList } from './english.ts';

/** Returns the number of insertions, deletions, substitutions and swaps of adjacent letters that turn `a` into `b`. */
export function editDistance(a: string, b: string): number {
  const rows: number[][] = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  for (let i = 1; i <= a.length; i++) {
    const previousRow = rows[i - 1]!;
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const substitutionCost = previousRow[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      row.push(
        Math.min(substitutionCost, previousRow[j]! + 1, row[j - 1]! + 1, isSwap ? rows[i - 2]![j - 2]! + 1 : Infinity),
      );
    }
    rows.push(row);
  }
  return rows[a.length]![b.length]!;
}

/** Longer lists of allowed values are shortened to a few suggestions. */
const MAX_LISTED = 16;
const MAX_SUGGESTIONS = 5;

/**
 * Lists the allowed values as "a, b or c". For a long list, it gives the values closest to `word` and the number of
 * others.
 */
export function describeAllowed(word: unknown, allowedValues: readonly string[]): string {
  if (allowedValues.length <= MAX_LISTED) return formatList(allowedValues, 'or');
  const typedText = typeof word === 'string' ? word.toLowerCase().slice(0, 40) : '';
  const rankedValues = allowedValues
    .map((candidate) => ({ candidate, distance: suggestionDistance(typedText, candidate.toLowerCase()) }))
    .sort((a, b) => a.distance - b.distance)
    .map(({ candidate }) => candidate);
  return `${rankedValues.slice(0, MAX_SUGGESTIONS).join(', ')} or one of ${allowedValues.length - MAX_SUGGESTIONS} others`;
}

/** Like `editDistance`, but a candidate that contains the typed text ranks first, however long it is. */
function suggestionDistance(typedText: string, candidate: string): number {
  const isSubstring = typedText.length > 2 && candidate.includes(typedText);
  return isSubstring ? candidate.indexOf(typedText) - candidate.length : editDistance(typedText, candidate);
}
