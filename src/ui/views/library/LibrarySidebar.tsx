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

/** The id of the user's saved scenarios, used in place of a pack id. */
export const SAVED_SCENARIOS_GROUP_ID = '/saved';
const MINUTE_LIMITS = [5, 10];

/** Opens the template in the editor, where the previous draft can still be restored. */
const openEmptyScenario = () => openFileInEditor(new File([SCENARIO_TEMPLATE], libraryText.emptyName));

/** The search field, the topics (packs), the filters, and buttons that open scenarios from other sources. */
export function LibrarySidebar(props: {
  readonly library: ScenarioLibrary;
  readonly filter: LibraryFilter;
  /** Each pack, with only the scenarios that match the search and the filters. */
  readonly packs: readonly ScenarioCardGroup[];
  /** The id of the selected pack, `SAVED_SCENARIOS_GROUP_ID` for saved scenarios, or '' for all packs. */
  readonly pack: string;
  readonly saved: readonly SavedScenario[];
  readonly field: RefObject<HTMLInputElement | null>;
  readonly onFilterChange: (change: Partial<LibraryFilter>) => void;
  readonly onPack: (id: string) => void;
}) {
  const { library, filter, packs, pack, saved, field, onFilterChange, onPack } = props;
  const searching = filter.text.trim() !== '';
  const sizes = [...new Set(library.cards.map(({ servers }) => servers))].sort((a, b) => a - b);
  const { servers, minutes } = filter;
  const filters = [
    {
      title: libraryText.servers,
      chips: sizes.map((size) => ({
        label: String(size),
        name: libraryText.serversName(size),
        on: servers.includes(size),
        change: { servers: servers.includes(size) ? servers.filter((other) => other !== size) : [...servers, size] },
      })),
    },
    {
      title: libraryText.time,
      chips: MINUTE_LIMITS.map((limit) => ({
        label: libraryText.atMost(limit),
        name: libraryText.atMostName(limit),
        on: minutes === limit,
        change: { minutes: minutes === limit ? Infinity : limit },
      })),
    },
  ];
  return (
    <nav className={styles.sidebar} aria-label={libraryText.sidebar}>
      <SearchField field={field} text={filter.text} onSearch={(text) => onFilterChange({ text })} />

      <div className={styles.rows}>
        <h2>{libraryText.packs}</h2>
        <ul className={styles.packs}>
          {packs.map(({ id, title, cards }) => (
            <SidebarRow
              key={id}
              title={title}
              count={cards.length}
              name={libraryText.packName(title, cards.length, searching)}
              isChosen={id === pack}
              onChoose={() => onPack(id)}
            />
          ))}
        </ul>
        <h2>{libraryText.yours}</h2>
        <ul className={styles.packs}>
          <SidebarRow
            title={libraryText.saved}
            count={saved.length}
            name={libraryText.packName(libraryText.saved, saved.length, false)}
            isChosen={pack === SAVED_SCENARIOS_GROUP_ID}
            onChoose={() => onPack(SAVED_SCENARIOS_GROUP_ID)}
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
        <Button onClick={openEmptyScenario}>{libraryText.empty}</Button>
      </div>
    </nav>
  );
}
