import { useCallback, useEffect, useMemo, useRef, useState, type KeyboardEvent } from 'react';
import { Button, icons } from '../../kit/controls/index.ts';
import {
  actions,
  type ScenarioLibrary as LibraryData,
  type LibraryCard,
  type SavedScenario,
  useStore,
} from '../../store/index.ts';
import { useIsNarrowWindow } from '../../hooks/use-screen.ts';
import { OverlayPage, useAsyncResult, PageLoadStatus } from '../../components/page/OverlayPage.tsx';
import { handleSearchKey } from '../../components/page/search-keys.ts';
import { searchTermsOf } from '../../components/page/text-search.ts';
import { openFileInEditor } from '../editor/file-import.tsx';
import { useSavedScenarios } from '../editor/use-saved-scenarios.ts';
import { ScenarioCards, type ScenarioCardGroup } from './ScenarioCards.tsx';
import { ScenarioDetails } from './ScenarioDetails.tsx';
import { NO_FILTER, scenarioMatches, type LibraryFilter } from './filter.ts';
import { SAVED_SCENARIOS_GROUP_ID, LibrarySidebar } from './LibrarySidebar.tsx';
import { libraryText } from './text.ts';
import cardStyles from '../../components/page/CardList.module.css';
import styles from '../../components/page/OverlayPage.module.css';
import savedStyles from './Saved.module.css';

const start = (name: string, playing: boolean) => void actions.openScenario(name, { playing });
const play = (name: string) => start(name, true);

/** The page for browsing and searching the scenarios. */
export function ScenarioLibrary() {
  const [library, retry] = useAsyncResult(actions.fetchLibrary);
  const subtitle = library ? libraryText.subtitle(library.cards.length, library.topics.length) : '';
  const lessonsButton = (
    <Button variant="headline" className={styles.roomy} onClick={() => actions.setPage('lessons')}>
      {libraryText.lessons}
    </Button>
  );
  return (
    <OverlayPage title={libraryText.title} subtitle={subtitle} navigation={lessonsButton}>
      {library ? (
        <LibraryContent library={library} />
      ) : (
        <PageLoadStatus
          text={library === null ? libraryText.failed : libraryText.loading}
          failed={library === null}
          onRetry={retry}
        />
      )}
    </OverlayPage>
  );
}

/** Lays out the topics on the left, their cards in the middle, and the selected scenario's details on the right. */
function LibraryContent({ library }: { readonly library: LibraryData }) {
  const [filter, setFilter] = useState<LibraryFilter>(NO_FILTER);
  const [selectedName, setSelectedName] = useState(() => initialScenarioName(library));
  const topicOfSelectedCard = library.cards.find(({ name }) => name === selectedName)?.topicId ?? '';
  const [selectedTopicId, setSelectedTopicId] = useState(topicOfSelectedCard);
  /** Whether the details show the first search result instead of the scenario that the user selected. */
  const [showsFirstResult, setShowsFirstResult] = useState(false);
  const [isDetailsOpen, setDetailsOpen] = useState(false);
  const completedNames = useStore((state) => state.completedScenarios);
  const { saved } = useSavedScenarios();
  const isNarrow = useIsNarrowWindow();
  const searchField = useRef<HTMLInputElement>(null);
  const container = useRef<HTMLDivElement>(null);

  const terms = useMemo(() => searchTermsOf(filter.text), [filter.text]);
  const searching = terms.length > 0;
  const filteredTopics = useMemo(() => filterTopics(library, filter), [library, filter]);
  /** If the selected topic has no matches, show the matches from all topics. */
  const shownTopicId = filteredTopics.some(({ id, cards }) => id === selectedTopicId && cards.length === 0)
    ? ''
    : selectedTopicId;
  const groups = filteredTopics.filter(
    ({ id, cards }) => cards.length > 0 && (shownTopicId === '' || id === shownTopicId),
  );
  const listedCards = groups.flatMap(({ cards }) => cards);
  const selectedCard = (selectedTopicId === SAVED_SCENARIOS_GROUP_ID ? library.cards : listedCards).find(
    ({ name }) => name === selectedName,
  );
  const card = (showsFirstResult ? undefined : selectedCard) ?? listedCards[0];

  /**
   * Updates the filter. A search covers all topics, and clearing the search returns to the selected scenario's topic.
   */
  const updateFilter = (change: Partial<LibraryFilter>) => {
    if (change.text !== undefined) {
      const isSearch = change.text.trim() !== '';
      setSelectedTopicId(isSearch ? '' : topicOfSelectedCard);
      setShowsFirstResult(isSearch);
    }
    setFilter({ ...filter, ...change });
  };
  const selectTopic = (id: string) => {
    const firstCard = filteredTopics.find((candidate) => candidate.id === id)?.cards[0];
    setSelectedTopicId(id);
    setShowsFirstResult(false);
    if (firstCard && !isNarrow) setSelectedName(firstCard.name);
  };
  const openCard = useCallback(
    (name: string, viaKeyboard: boolean) => {
      setSelectedName(name);
      setShowsFirstResult(false);
      if (isNarrow && !viaKeyboard) setDetailsOpen(true);
    },
    [isNarrow],
  );
  const focusCard = useCallback(
    () => container.current?.querySelector<HTMLElement>('[data-card][tabindex="0"]')?.focus(),
    [],
  );
  const focusFirst = () => {
    setShowsFirstResult(true);
    container.current?.querySelector<HTMLElement>('[data-card]')?.focus();
  };
  useEffect(focusCard, [focusCard]);
  const returnToList = () => {
    setDetailsOpen(false);
    requestAnimationFrame(focusCard);
  };

  const onKeyDown = (event: KeyboardEvent) =>
    handleSearchKey(event, {
      inputRef: searchField,
      getEscapeAction: (inField) =>
        isDetailsOpen ? returnToList : inField && filter.text !== '' ? () => updateFilter({ text: '' }) : null,
      focusFirstResult: searching ? focusFirst : focusCard,
    });
  const shownAsPage = isNarrow && isDetailsOpen;
  return (
    <div ref={container} className={styles.columns} onKeyDown={onKeyDown}>
      {!shownAsPage && (
        <>
          <LibrarySidebar
            library={library}
            filter={filter}
            topics={filteredTopics}
            selectedTopicId={shownTopicId}
            savedScenarios={saved}
            searchFieldRef={searchField}
            onFilterChange={updateFilter}
            onSelectTopic={selectTopic}
          />
          <div className={styles.middle}>
            <p role="status" className="visually-hidden">
              {searching && libraryText.resultCount(filteredTopics.flatMap(({ cards }) => cards).length)}
            </p>
            {selectedTopicId === SAVED_SCENARIOS_GROUP_ID ? (
              <SavedList saved={saved} />
            ) : groups.length > 0 ? (
              <ScenarioCards
                groups={groups}
                selectedName={card?.name ?? ''}
                completedNames={completedNames}
                terms={terms}
                onOpen={openCard}
                onStart={play}
              />
            ) : (
              <div className={styles.empty}>
                <p>
                  {hasTextMatch(library, filter.text)
                    ? libraryText.noFilterMatches
                    : libraryText.noMatches(filter.text.trim())}
                </p>
                <Button onClick={() => updateFilter(NO_FILTER)}>{libraryText.showAll}</Button>
              </div>
            )}
          </div>
        </>
      )}
      {card && (!isNarrow || shownAsPage) && (
        <ScenarioDetails
          card={card}
          position={positionText(library, card)}
          isFullPage={shownAsPage}
          onStart={start}
          onBack={returnToList}
        />
      )}
    </div>
  );
}

/** Lists the scenarios that the user has saved on this device. */
function SavedList({ saved }: { readonly saved: readonly SavedScenario[] }) {
  const [problem, setProblem] = useState({ name: '', text: '' });
  const start = async ({ name, text }: SavedScenario) => {
    const [firstProblem] = await actions.openScenarioText(text);
    setProblem({ name, text: firstProblem ? libraryText.notAScenario(firstProblem.line, firstProblem.problem) : '' });
  };
  return (
    <section aria-labelledby="saved-scenarios-heading">
      <header className={cardStyles.groupHead}>
        <h2 id="saved-scenarios-heading">{libraryText.saved}</h2>
        <span>{libraryText.scenarios(saved.length)}</span>
      </header>
      {saved.length === 0 && <p className={savedStyles.none}>{libraryText.nothingSaved}</p>}
      <ul className={savedStyles.list}>
        {saved.map((scenario) => (
          <li key={scenario.name}>
            <b>{scenario.name}</b>
            <Button aria-label={libraryText.startNamed(scenario.name)} onClick={() => void start(scenario)}>
              <icons.Play />
              {libraryText.start}
            </Button>
            <Button aria-label={libraryText.editNamed(scenario.name)} onClick={() => edit(scenario)}>
              {libraryText.edit}
            </Button>
            {problem.name === scenario.name && problem.text !== '' && <p role="alert">{problem.text}</p>}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Opens a saved scenario in the editor as if it were an imported file. */
const edit = ({ name, text }: SavedScenario) => openFileInEditor(new File([text], name));

/** Returns every topic, with only the scenarios that match the filter. */
const filterTopics = ({ topics, cards }: LibraryData, filter: LibraryFilter): readonly ScenarioCardGroup[] =>
  topics.map(({ id, title }) => ({
    id,
    title,
    cards: cards.filter((card) => card.topicId === id && scenarioMatches(card, filter)),
  }));

/** Whether the search text matches any scenario when the other filters are ignored. */
const hasTextMatch = ({ cards }: LibraryData, text: string): boolean =>
  cards.some((card) => scenarioMatches(card, { ...NO_FILTER, text }));

/** Returns the name of the scenario that is running behind this page, or otherwise of the first scenario. */
function initialScenarioName({ cards }: LibraryData): string {
  const runningName = useStore.getState().scenario?.name;
  return (cards.find(({ name }) => name === runningName) ?? cards[0])?.name ?? '';
}

/** Describes a scenario's position: its topic and its number within that topic. */
function positionText({ topics, cards }: LibraryData, card: LibraryCard): string {
  const title = topics.find(({ id }) => id === card.topicId)?.title;
  const number = cards.filter(({ topicId }) => topicId === card.topicId).indexOf(card) + 1;
  return title === undefined ? '' : libraryText.positionInTopic(title, number);
}
