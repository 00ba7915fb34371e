/** The filters that narrow the search to some of the scenarios. */
import type { LibraryCard } from '../../store/index.ts';
import { scenarioEntry } from './entries.ts';
import type { SearchHit, SearchResults } from './results.ts';

/** A field that is null does not filter. */
export interface ScenarioFilter {
  readonly topicId: string | null;
  readonly servers: number | null;
  readonly maxMinutes: number | null;
}

export const NO_FILTER: ScenarioFilter = { topicId: null, servers: null, maxMinutes: null };

export const isFiltering = (filter: ScenarioFilter): boolean => Object.values(filter).some((value) => value !== null);

export const passesFilter = (
  card: Pick<LibraryCard, 'topicId' | 'servers' | 'minutes'>,
  { topicId, servers, maxMinutes }: ScenarioFilter,
): boolean =>
  (topicId === null || card.topicId === topicId) &&
  (servers === null || card.servers === servers) &&
  (maxMinutes === null || card.minutes <= maxMinutes);

/** Returns the scenarios among the results that pass the filter. Without a query, `results` is null and all count. */
export function filterScenarios(
  cards: readonly LibraryCard[],
  filter: ScenarioFilter,
  results: SearchResults | null,
): readonly SearchHit[] {
  const entries = cards.filter((card) => passesFilter(card, filter)).map(scenarioEntry);
  if (results === null)
    return entries.map((entry) => ({ entry, excerpt: entry.texts[0] ?? '', glossaryTopicName: '' }));
  return results.groups.flatMap(({ hits }) => hits).filter(({ entry }) => entries.some(({ id }) => id === entry.id));
}
