/** Searching and filtering the scenario library. */
import type { LibraryCard } from '../../store/index.ts';
import { containsAllTerms, searchTermsOf } from '../../components/page/text-search.ts';

export interface LibraryFilter {
  readonly text: string;
  /** The cluster sizes to include. An empty list includes all sizes. */
  readonly clusterSizes: readonly number[];
  /** The maximum duration in minutes. */
  readonly maxMinutes: number;
}
export const NO_FILTER: LibraryFilter = { text: '', clusterSizes: [], maxMinutes: Infinity };

/**
 * Whether a scenario passes the filters, and every search term appears in its title, goal, misconception, rule ids or
 * sections.
 */
export function scenarioMatches(card: LibraryCard, { text, clusterSizes, maxMinutes }: LibraryFilter): boolean {
  if (card.minutes > maxMinutes || (clusterSizes.length > 0 && !clusterSizes.includes(card.servers))) return false;
  return containsAllTerms(
    [card.title, card.goal, card.misconception, ...card.rules, ...card.sections],
    searchTermsOf(text),
  );
}

/** Returns the rule ids and sections that match a search term. Cards show them to explain why they matched. */
export function matchingReferences({ rules, sections }: LibraryCard, terms: readonly string[]): readonly string[] {
  return [...sections, ...rules].filter((reference) => terms.some((term) => containsAllTerms([reference], [term])));
}
