/** What somebody meant to type: words that stand nowhere are read as the nearest that does. */
import { containsAllTerms } from '../../components/page/text-search.ts';
import { editDistance } from '../../../formats/scenario/values/suggestions.ts';

/** So many are offered where nothing was found. */
const OFFERED = 3;

export interface Speller {
  /** The word itself where it is known, or where none is near. */
  corrected(term: string): string;
  /** Names that are nearest to what was typed; none where all are far. */
  near(typed: string): readonly string[];
}

/** @param names what may be offered; of two words as near, one of these is meant */
export function createSpeller(names: readonly string[], texts: readonly string[]): Speller {
  const said = [...new Set(texts)].join('\n');
  const known = [...new Set(said.toLowerCase().match(/\p{L}{3,}/gu))];
  const distance = (a: string, b: string) => editDistance(a.toLowerCase(), b.toLowerCase());
  const nearestOf = (words: readonly string[], typed: string, most: number) =>
    words
      .filter((word) => Math.abs(word.length - typed.length) <= most)
      .map((word) => ({ word, far: distance(typed, word) }))
      .filter(({ far }) => far <= most)
      .sort((a, b) => a.far - b.far)
      .map(({ word }) => word);
  return {
    corrected(term) {
      if (!/^\p{L}{4,40}$/u.test(term) || containsAllTerms([said], [term])) return term;
      return nearestOf(known, term, term.length < 8 ? 1 : 2)[0] ?? term;
    },
    near(typed) {
      const near = nearestOf(names, typed.slice(0, 40), Math.max(1, Math.floor(typed.length / 3)));
      return [...new Set(near)].slice(0, OFFERED);
    },
  };
}
