import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import type { SearchResults } from './results.ts';
import { searchText } from './text.ts';
import styles from './SearchDialog.module.css';

/** The text above the results: any spelling correction, the glossary's definition, and the number of results. */
export function SearchSummary(props: {
  readonly query: string;
  readonly results: SearchResults | null;
  /** The number of scenarios that pass the filters, or null if no filter is set. */
  readonly filteredCount: number | null;
}) {
  const { query, results, filteredCount } = props;
  if (filteredCount !== null)
    return (
      <div role="status">
        <p className={styles.instead}>{searchText.filters.matchCount(filteredCount)}</p>
      </div>
    );
  if (results === null) return <div role="status" />;
  const { glossaryTopic: glossaryEntry, correctedQuery, isPartialMatch, groups } = results;
  const hitCount = groups.reduce((sum, { hits }) => sum + hits.length, 0);
  return (
    <div role="status">
      {correctedQuery !== '' && <p className={styles.instead}>{searchText.corrected(query, correctedQuery)}</p>}
      {isPartialMatch && <p className={styles.instead}>{searchText.partialMatch}</p>}
      {glossaryEntry && (
        <div className={styles.topic}>
          <b>{glossaryEntry.name}</b>
          <p>
            <SubscriptText text={glossaryEntry.definition} />
          </p>
          <p className={styles.section}>{searchText.citation(glossaryEntry.section)}</p>
        </div>
      )}
      {hitCount > 0 && <p className="visually-hidden">{searchText.resultCount(hitCount)}</p>}
      {hitCount === 0 && !glossaryEntry && <p className={styles.instead}>{searchText.noResults(query)}</p>}
    </div>
  );
}
