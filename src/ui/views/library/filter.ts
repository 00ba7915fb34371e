/** Which scenarios the reader asks for. */
import type { LibraryCard } from '../../store/index.ts';
import { containsAllTerms, searchTermsOf } from '../../components/page/text-search.ts';

export interface LibraryFilter {
  readonly text: string;
  /** Any of these numbers of servers; none: whatever number. */
  readonly servers: readonly number[];
  /** At most so many minutes. */
  readonly minutes: number;
}
export const NO_FILTER: LibraryFilter = { text: '', servers: [], minutes: Infinity };

/** Every word is found somewhere: in title, goal, misconception, rule ids or sections. */
export function scenarioMatches(card: LibraryCard, { text, servers, minutes }: LibraryFilter): boolean {
  if (card.minutes > minutes || (servers.length > 0 && !servers.includes(card.servers))) return false;
  return containsAllTerms(
    [card.title, card.goal, card.misconception, ...card.rules, ...card.sections],
    searchTermsOf(text),
  );
}

/** The rule ids and sections in which a word was found: what the card itself would not show. */
export function matchingReferences({ rules, sections }: LibraryCard, terms: readonly string[]): readonly string[] {
  return [...sections, ...rules].filter((reference) => terms.some((term) => containsAllTerms([reference], [term])));
}
