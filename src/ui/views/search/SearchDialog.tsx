import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react';
import { useIsNarrowWindow } from '../../hooks/use-screen.ts';
import { PageLoadStatus } from '../../components/page/PageLoadStatus.tsx';
import { useAsyncResult } from '../../components/page/use-async-result.ts';
import { fetchCatalogContent } from '../../components/page/catalog-content.ts';
import { Dialog, icons } from '../../kit/controls/index.ts';
import { GLOSSARY } from '../../../content/glossary/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { type SearchableAction, buildSearchEntries, type SearchEntryKind } from './entries.ts';
import {
  type SearchOption,
  SearchOptions,
  optionsForResults,
  optionsForScenarios,
  topicOptions,
} from './SearchOptions.tsx';
import { createSearch } from './results.ts';
import { filterScenarios, isFiltering, NO_FILTER, type ScenarioFilter } from './scenario-filter.ts';
import { ScenarioFilters } from './ScenarioFilters.tsx';
import { SearchSummary } from './SearchSummary.tsx';
import { searchText } from './text.ts';
import styles from './SearchDialog.module.css';

/** The height of one result, and of the rest of the dialog, in pixels. On a phone, results wrap onto more lines. */
const SIZES = { wide: { rowHeight: 52, chromeHeight: 310 }, narrow: { rowHeight: 84, chromeHeight: 500 } };
const MIN_ROWS = 5;
const NO_ACTIVE_OPTION = -1;

/** Searches the pages, lessons, scenarios, quiz questions, rules and actions, using the glossary for synonyms. */
export function SearchDialog({
  searchableActions,
  onClose,
}: {
  readonly searchableActions: readonly SearchableAction[];
  readonly onClose: () => void;
}) {
  const [content, retry] = useAsyncResult(fetchCatalogContent);
  const [text, setText] = useState('');
  /** If set, the dialog shows all results of this kind and no others. */
  const [expandedKind, setExpandedKind] = useState<SearchEntryKind | null>(null);
  const [activeIndex, setActiveIndex] = useState(NO_ACTIVE_OPTION);
  const [filter, setFilter] = useState(NO_FILTER);
  const inputRef = useRef<HTMLInputElement>(null);
  const listId = useId();

  const runSearch = useMemo(() => {
    const { lesson } = useStore.getState();
    return content ? createSearch(buildSearchEntries({ ...content, searchableActions, lesson }), GLOSSARY) : null;
  }, [content, searchableActions]);
  const query = text.trim();
  const results = useMemo(() => (runSearch && query !== '' ? runSearch(query) : null), [runSearch, query]);
  const { rowHeight, chromeHeight } = SIZES[useIsNarrowWindow() ? 'narrow' : 'wide'];
  const maxRows = Math.max(MIN_ROWS, Math.floor((window.innerHeight - chromeHeight) / rowHeight));
  const scenarioHits = content && isFiltering(filter) ? filterScenarios(content.library.cards, filter, results) : null;
  const unfilteredGroups = results ? optionsForResults(results, maxRows, expandedKind) : topicOptions(GLOSSARY);
  const groups = scenarioHits ? optionsForScenarios(scenarioHits) : unfilteredGroups;
  const options = groups.flatMap((group) => group.options);
  const idOf = (option: SearchOption) => `${listId}-${options.indexOf(option)}`;
  const activeOption = options[activeIndex];

  useEffect(() => inputRef.current?.focus(), []);
  const activeId = activeOption && idOf(activeOption);
  useEffect(() => {
    if (activeId) document.getElementById(activeId)?.scrollIntoView({ block: 'nearest' });
  }, [activeId]);

  const search = (newText: string) => {
    setText(newText);
    setExpandedKind(null);
    setActiveIndex(newText.trim() === '' ? NO_ACTIVE_OPTION : 0);
  };
  const changeFilter = (newFilter: ScenarioFilter) => {
    setFilter(newFilter);
    search(text);
  };
  const choose = (option: SearchOption) => {
    // An option is a suggested search word, a search result (hit), or a row that expands one kind of result.
    if (option.kind === 'word') search(option.word);
    else if (option.kind === 'hit') {
      onClose();
      // If the query names a server, as in "Remove S2", select it so that an action applies to it.
      const server = results?.server ?? null;
      if (option.hit.entry.kind === 'action' && server !== null && server <= useStore.getState().serverCount) {
        actions.select({ kind: 'server', server });
      }
      option.hit.entry.open();
    } else {
      setExpandedKind(option.expandedKind);
      setActiveIndex(0);
    }
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing) return;
    const lastIndex = options.length - 1;
    if (event.key === 'ArrowDown') setActiveIndex(activeIndex >= lastIndex ? 0 : activeIndex + 1);
    else if (event.key === 'ArrowUp') setActiveIndex(activeIndex <= 0 ? lastIndex : activeIndex - 1);
    // Until the content has loaded, the options are topics that have nothing to do with the query.
    else if (event.key === 'Enter' && activeOption && (query === '' || runSearch)) choose(activeOption);
    else if (event.key === 'Escape' && expandedKind) {
      setExpandedKind(null);
      setActiveIndex(0);
    } else return;
    event.preventDefault();
  };
  return (
    <Dialog title={searchText.title} closeLabel={searchText.close} className={styles.search} onClose={onClose}>
      <label className={styles.field}>
        <icons.Search />
        <input
          ref={inputRef}
          role="combobox"
          aria-label={searchText.title}
          aria-expanded={options.length > 0}
          aria-controls={listId}
          aria-autocomplete="list"
          aria-activedescendant={activeId}
          placeholder={searchText.placeholder}
          autoComplete="off"
          spellCheck={false}
          value={text}
          onChange={({ currentTarget }) => search(currentTarget.value)}
          onKeyDown={onKeyDown}
        />
      </label>
      {content ? (
        <>
          <ScenarioFilters content={content} filter={filter} onChange={changeFilter} />
          <SearchSummary query={query} results={results} filteredCount={scenarioHits?.length ?? null} />
          <SearchOptions
            id={listId}
            groups={groups}
            wordsToHighlight={results?.wordsToHighlight ?? []}
            activeOption={activeOption}
            idOf={idOf}
            onChoose={choose}
          />
        </>
      ) : (
        <PageLoadStatus
          text={content === null ? searchText.failed : searchText.loading}
          failed={content === null}
          onRetry={retry}
        />
      )}
    </Dialog>
  );
}
