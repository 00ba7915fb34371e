/** Spelling correction: replaces an unknown word with the closest word in the index. */
import { containsAllTerms } from '../../components/page/text-search.ts';
import { editDistance } from '../../../formats/scenario/values/suggestions.ts';

/** The maximum number of suggestions when there are no results. */
const MAX_SUGGESTIONS = 3;

export interface Speller {
  /** Returns the closest known word, or the term itself if it is known or nothing is close. */
  correct(term: string): string;
  /** Returns the names closest to the query, or an empty list if none is close. */
  suggest(typed: string): readonly string[];
}

/** `names` are the terms that may be suggested. `texts` supply the known words, and earlier texts win ties. */
export function createSpeller(names: readonly string[], texts: readonly string[]): Speller {
  const corpus = [...new Set(texts)].join('\n');
  const known = [...new Set(corpus.toLowerCase().match(/\p{L}{3,}/gu))];
  const distance = (a: string, b: string) => editDistance(a.toLowerCase(), b.toLowerCase());
  const nearestOf = (words: readonly string[], typed: string, maxDistance: number) =>
    words
      .filter((word) => Math.abs(word.length - typed.length) <= maxDistance)
      .map((word) => ({ word, distance: distance(typed, word) }))
      .filter(({ distance }) => distance <= maxDistance)
      .sort((a, b) => a.distance - b.distance)
      .map(({ word }) => word);
  return {
    correct(term) {
      if (!/^\p{L}{4,40}$/u.test(term) || containsAllTerms([corpus], [term])) return term;
      return nearestOf(known, term, term.length < 8 ? 1 : 2)[0] ?? term;
    },
    suggest(typed) {
      const near = nearestOf(names, typed.slice(0, 40), Math.max(1, Math.floor(typed.length / 3)));
      return [...new Set(near)].slice(0, MAX_SUGGESTIONS);
    },
  };
}
