import type { RefObject } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { SearchField } from '../../components/page/SearchField.tsx';
import { SidebarRow } from '../../components/page/SidebarRow.tsx';
import { actions, type ScenarioLibrary, type SavedScenario } from '../../store/index.ts';
import { openFileInEditor, FileButton } from '../editor/file-import.tsx';
import { SCENARIO_TEMPLATE } from '../editor/template.ts';
import type { ScenarioCardGroup } from './ScenarioCards.tsx';
import type { LibraryFilter } from './filter.ts';
import { libraryText } from './text.ts';
import styles from '../../components/page/Sidebar.module.css';

/** The id of the user's saved scenarios, used in place of a topic id. */
export const SAVED_SCENARIOS_GROUP_ID = '/saved';
const MINUTE_LIMITS = [5, 10];

/** Opens the template in the editor, where the previous draft can still be restored. */
const openEmptyScenario = () => openFileInEditor(new File([SCENARIO_TEMPLATE], libraryText.newScenarioFileName));

/** The search field, the topics, the filters, and buttons that open scenarios from other sources. */
export function LibrarySidebar(props: {
  readonly library: ScenarioLibrary;
  readonly filter: LibraryFilter;
  /** Each topic, with only the scenarios that match the search and the filters. */
  readonly topics: readonly ScenarioCardGroup[];
  /** The id of the selected topic, `SAVED_SCENARIOS_GROUP_ID` for saved scenarios, or '' for all topics. */
  readonly selectedTopicId: string;
  readonly savedScenarios: readonly SavedScenario[];
  readonly searchFieldRef: RefObject<HTMLInputElement | null>;
  readonly onFilterChange: (change: Partial<LibraryFilter>) => void;
  readonly onSelectTopic: (id: string) => void;
}) {
  const { library, filter, topics, selectedTopicId, savedScenarios, searchFieldRef, onFilterChange, onSelectTopic } =
    props;
  const searching = filter.text.trim() !== '';
  const sizes = [...new Set(library.cards.map(({ servers }) => servers))].sort((a, b) => a - b);
  const { clusterSizes, maxMinutes } = filter;
  const filters = [
    {
      title: libraryText.servers,
      chips: sizes.map((size) => ({
        label: String(size),
        name: libraryText.serversName(size),
        on: clusterSizes.includes(size),
        change: {
          clusterSizes: clusterSizes.includes(size)
            ? clusterSizes.filter((other) => other !== size)
            : [...clusterSizes, size],
        },
      })),
    },
    {
      title: libraryText.time,
      chips: MINUTE_LIMITS.map((limit) => ({
        label: libraryText.atMost(limit),
        name: libraryText.atMostName(limit),
        on: maxMinutes === limit,
        change: { maxMinutes: maxMinutes === limit ? Infinity : limit },
      })),
    },
  ];
  return (
    <nav className={styles.sidebar} aria-label={libraryText.sidebar}>
      <SearchField inputRef={searchFieldRef} text={filter.text} onSearch={(text) => onFilterChange({ text })} />

      <div className={styles.rows}>
        <h2>{libraryText.topics}</h2>
        <ul className={styles.packs}>
          {topics.map(({ id, title, cards }) => (
            <SidebarRow
              key={id}
              title={title}
              count={cards.length}
              accessibleName={libraryText.topicLabel(title, cards.length, searching)}
              isSelected={id === selectedTopicId}
              onSelect={() => onSelectTopic(id)}
            />
          ))}
        </ul>
        <h2>{libraryText.myScenarios}</h2>
        <ul className={styles.packs}>
          <SidebarRow
            title={libraryText.saved}
            count={savedScenarios.length}
            accessibleName={libraryText.topicLabel(libraryText.saved, savedScenarios.length, false)}
            isSelected={selectedTopicId === SAVED_SCENARIOS_GROUP_ID}
            onSelect={() => onSelectTopic(SAVED_SCENARIOS_GROUP_ID)}
          />
        </ul>
      </div>

      {filters.map(({ title, chips }) => (
        <div key={title} className={styles.filter} role="group" aria-label={title}>
          <h2>{title}</h2>
          <div className={styles.chips}>
            {chips.map(({ label, name, on, change }) => (
              <button
                key={name}
                type="button"
                className={styles.chip}
                aria-label={name}
                aria-pressed={on}
                onClick={() => onFilterChange(change)}
              >
                {label}
              </button>
            ))}
          </div>
        </div>
      ))}

      <div className={styles.others}>
        <Button onClick={actions.openRandomScenario}>{libraryText.surprise}</Button>
        <Button onClick={() => actions.openModelChecker()}>{libraryText.modelChecker}</Button>
        <FileButton label={libraryText.openFile} />
        <Button onClick={openEmptyScenario}>{libraryText.newScenario}</Button>
      </div>
    </nav>
  );
}
