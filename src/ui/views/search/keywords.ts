/** For whole questions: which words say what they are about, and what has the most of them. */
import { containsAllTerms } from '../../components/page/text-search.ts';
import type { SearchEntry } from './entries.ts';

/** They stand in any question. */
const COMMON = new Set(
  `a about all also an and any are as at be been between but by can consider could describe did do does each every
  explain five following for four from given had has have how if in into is it its know many may might more most must
  my no not now of on one or other should so some such suppose than that the their them then there these they this
  those three to true two was were what when where which while who why will with would you your`.split(/\s+/),
);

/** Each once, without common words and bare numbers. */
export const keywordsOf = (terms: readonly string[]): readonly string[] =>
  [...new Set(terms)].filter((term) => /\p{L}{2}/u.test(term) && !COMMON.has(term));

/** Of what is found so little of the best is enough. */
const ENOUGH = 0.6;

/** What has the most of these words; rare words count more. `rank`: 4 for the best, up to 5. */
export function rankByKeywords(
  entries: readonly SearchEntry[],
  words: readonly string[],
): readonly { readonly entry: SearchEntry; readonly rank: number }[] {
  const counts = new Map(entries.map((entry) => [entry, 0]));
  for (const word of words) {
    const having = entries.filter(({ title, texts }) => containsAllTerms([title, ...texts], [word]));
    for (const entry of having) counts.set(entry, counts.get(entry)! + Math.log(1 + entries.length / having.length));
  }
  const best = Math.max(...counts.values());
  return [...counts]
    .filter(([, count]) => count > 0 && count >= ENOUGH * best)
    .map(([entry, count]) => ({ entry, rank: 5 - count / best }));
}
