import type { RefObject } from 'react';
import { Button } from '../../design/controls/index.ts';
import { SearchField } from '../../components/page/Search.tsx';
import { ShelfRow } from '../../components/page/ShelfRow.tsx';
import { actions, type Library, type SavedScenario } from '../../store/index.ts';
import { bringFile, FileButton } from '../editor/files.tsx';
import { TEMPLATE } from '../editor/template.ts';
import type { Group } from './Cards.tsx';
import type { Wanted } from './search.ts';
import { words } from './words.ts';
import styles from '../../components/page/Shelf.module.css';

/** Stands for the reader's own among the ids of packs. */
export const SAVED = '/saved';
const MINUTES = [5, 10];

/** The editor takes it, and its last text can be had back there. */
const bringEmpty = () => bringFile(new File([TEMPLATE], words.emptyName));

/** Search, packs, filters, and the ways to a scenario that is not in the library. */
export function Shelf(props: {
  readonly library: Library;
  readonly wanted: Wanted;
  /** With those of their scenarios that pass the search and the filters. */
  readonly packs: readonly Group[];
  /** '' = all, SAVED = what the reader keeps. */
  readonly pack: string;
  readonly saved: readonly SavedScenario[];
  readonly field: RefObject<HTMLInputElement | null>;
  readonly onWant: (change: Partial<Wanted>) => void;
  readonly onPack: (id: string) => void;
}) {
  const { library, wanted, packs, pack, saved, field, onWant, onPack } = props;
  const searching = wanted.text.trim() !== '';
  const sizes = [...new Set(library.cards.map(({ servers }) => servers))].sort((a, b) => a - b);
  const { servers, minutes } = wanted;
  const filters = [
    {
      title: words.servers,
      chips: sizes.map((size) => ({
        label: String(size),
        name: words.serversName(size),
        on: servers.includes(size),
        want: { servers: servers.includes(size) ? servers.filter((one) => one !== size) : [...servers, size] },
      })),
    },
    {
      title: words.time,
      chips: MINUTES.map((most) => ({
        label: words.atMost(most),
        name: words.atMostName(most),
        on: minutes === most,
        want: { minutes: minutes === most ? Infinity : most },
      })),
    },
  ];
  return (
    <nav className={styles.shelf} aria-label={words.shelf}>
      <SearchField field={field} text={wanted.text} onSearch={(text) => onWant({ text })} />

      <div className={styles.rows}>
        <h2>{words.packs}</h2>
        <ul className={styles.packs}>
          {packs.map(({ id, title, cards }) => (
            <ShelfRow
              key={id}
              title={title}
              count={cards.length}
              name={words.packName(title, cards.length, searching)}
              isChosen={id === pack}
              onChoose={() => onPack(id)}
            />
          ))}
        </ul>
        <h2>{words.yours}</h2>
        <ul className={styles.packs}>
          <ShelfRow
            title={words.saved}
            count={saved.length}
            name={words.packName(words.saved, saved.length, false)}
            isChosen={pack === SAVED}
            onChoose={() => onPack(SAVED)}
          />
        </ul>
      </div>

      {filters.map(({ title, chips }) => (
        <div key={title} className={styles.filter} role="group" aria-label={title}>
          <h2>{title}</h2>
          <div className={styles.chips}>
            {chips.map(({ label, name, on, want }) => (
              <button
                key={name}
                type="button"
                className={styles.chip}
                aria-label={name}
                aria-pressed={on}
                onClick={() => onWant(want)}
              >
                {label}
              </button>
            ))}
          </div>
        </div>
      ))}

      <div className={styles.others}>
        <Button onClick={actions.surpriseMe}>{words.surprise}</Button>
        <Button onClick={() => actions.askAllRuns()}>{words.ask}</Button>
        <FileButton label={words.openFile} />
        <Button onClick={bringEmpty}>{words.empty}</Button>
      </div>
    </nav>
  );
}
