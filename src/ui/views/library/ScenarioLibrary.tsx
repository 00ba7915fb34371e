import { useCallback, useEffect, useMemo, useRef, useState, type KeyboardEvent } from 'react';
import { Button, icons } from '../../kit/controls/index.ts';
import {
  actions,
  type ScenarioLibrary as LibraryData,
  type LibraryCard,
  type SavedScenario,
  useStore,
} from '../../store/index.ts';
import { useNarrow } from '../../hooks/use-screen.ts';
import { OverlayPage, useLoaded, PageLoadStatus } from '../../components/page/OverlayPage.tsx';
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

/** The scenarios, over the run (design §7a). */
export function ScenarioLibrary() {
  const [library, again] = useLoaded(actions.fetchLibrary);
  const sentence = library ? libraryText.sentence(library.cards.length, library.packs.length) : '';
  const toLessons = (
    <Button look="headline" className={styles.roomy} onClick={() => actions.setPage('lessons')}>
      {libraryText.lessons}
    </Button>
  );
  return (
    <OverlayPage title={libraryText.title} sentence={sentence} navigation={toLessons}>
      {library ? (
        <LibraryContent library={library} />
      ) : (
        <PageLoadStatus
          text={library === null ? libraryText.failed : libraryText.loading}
          failed={library === null}
          onAgain={again}
        />
      )}
    </OverlayPage>
  );
}

/** Packs at the left, their cards, and the opened one at the right. */
function LibraryContent({ library }: { readonly library: LibraryData }) {
  const [wanted, setWanted] = useState<LibraryFilter>(NO_FILTER);
  const [open, setOpen] = useState(() => presentOf(library));
  const ownPack = library.cards.find(({ name }) => name === open)?.pack ?? '';
  const [pack, setPack] = useState(ownPack);
  /** The first hit is shown instead of what the reader has opened. */
  const [showsFirst, setShowsFirst] = useState(false);
  const [isPage, setIsPage] = useState(false);
  const done = useStore((state) => state.completedScenarios);
  const { saved } = useSavedScenarios();
  const narrow = useNarrow();
  const field = useRef<HTMLInputElement>(null);
  const shelves = useRef<HTMLDivElement>(null);

  const terms = useMemo(() => searchTermsOf(wanted.text), [wanted.text]);
  const searching = terms.length > 0;
  const packs = useMemo(() => foundIn(library, wanted), [library, wanted]);
  /** A pack without a hit gives way to those of all packs. */
  const shownPack = packs.some(({ id, cards }) => id === pack && cards.length === 0) ? '' : pack;
  const groups = packs.filter(({ id, cards }) => cards.length > 0 && (shownPack === '' || id === shownPack));
  const hits = groups.flatMap(({ cards }) => cards);
  const opened = (pack === SAVED_SCENARIOS_GROUP_ID ? library.cards : hits).find(({ name }) => name === open);
  const card = (showsFirst ? undefined : opened) ?? hits[0];

  /** Words are looked for in all packs; without any, what the reader has opened is shown again in its pack. */
  const want = (change: Partial<LibraryFilter>) => {
    if (change.text !== undefined) {
      const isSearch = change.text.trim() !== '';
      setPack(isSearch ? '' : ownPack);
      setShowsFirst(isSearch);
    }
    setWanted({ ...wanted, ...change });
  };
  const choosePack = (id: string) => {
    const first = packs.find((one) => one.id === id)?.cards[0];
    setPack(id);
    setShowsFirst(false);
    if (first && !narrow) setOpen(first.name);
  };
  const openCard = useCallback(
    (name: string, byKey: boolean) => {
      setOpen(name);
      setShowsFirst(false);
      if (narrow && !byKey) setIsPage(true);
    },
    [narrow],
  );
  const focusCard = useCallback(
    () => shelves.current?.querySelector<HTMLElement>('[data-card][tabindex="0"]')?.focus(),
    [],
  );
  const focusFirst = () => {
    setShowsFirst(true);
    shelves.current?.querySelector<HTMLElement>('[data-card]')?.focus();
  };
  useEffect(focusCard, [focusCard]);
  const toList = () => {
    setIsPage(false);
    requestAnimationFrame(focusCard);
  };

  const onKeyDown = (event: KeyboardEvent) =>
    handleSearchKey(event, {
      field,
      escape: (inField) => (isPage ? toList : inField && wanted.text !== '' ? () => want({ text: '' }) : null),
      toFound: searching ? focusFirst : focusCard,
    });
  const shownAsPage = narrow && isPage;
  return (
    <div ref={shelves} className={styles.shelves} onKeyDown={onKeyDown}>
      {!shownAsPage && (
        <>
          <LibrarySidebar
            library={library}
            wanted={wanted}
            packs={packs}
            pack={shownPack}
            saved={saved}
            field={field}
            onWant={want}
            onPack={choosePack}
          />
          <div className={styles.middle}>
            <p role="status" className="visually-hidden">
              {searching && libraryText.hits(packs.flatMap(({ cards }) => cards).length)}
            </p>
            {pack === SAVED_SCENARIOS_GROUP_ID ? (
              <Saved saved={saved} />
            ) : groups.length > 0 ? (
              <ScenarioCards
                groups={groups}
                open={card?.name ?? ''}
                done={done}
                terms={terms}
                onOpen={openCard}
                onStart={play}
              />
            ) : (
              <div className={styles.nothing}>
                <p>
                  {isKnown(library, wanted.text) ? libraryText.nothingLeft : libraryText.nothing(wanted.text.trim())}
                </p>
                <Button onClick={() => want(NO_FILTER)}>{libraryText.showAll}</Button>
              </div>
            )}
          </div>
        </>
      )}
      {card && (!narrow || shownAsPage) && (
        <ScenarioDetails
          card={card}
          place={placeOf(library, card)}
          isPage={shownAsPage}
          onStart={start}
          onBack={toList}
        />
      )}
    </div>
  );
}

/** What the reader keeps on this device. */
function Saved({ saved }: { readonly saved: readonly SavedScenario[] }) {
  const [problem, setProblem] = useState({ name: '', text: '' });
  const start = async ({ name, text }: SavedScenario) => {
    const [first] = await actions.openScenarioText(text);
    setProblem({ name, text: first ? libraryText.notAScenario(first.line, first.problem) : '' });
  };
  return (
    <section aria-labelledby="pack-saved">
      <header className={cardStyles.groupHead}>
        <h2 id="pack-saved">{libraryText.saved}</h2>
        <span>{libraryText.scenarios(saved.length)}</span>
      </header>
      {saved.length === 0 && <p className={savedStyles.none}>{libraryText.nothingSaved}</p>}
      <ul className={savedStyles.list}>
        {saved.map((one) => (
          <li key={one.name}>
            <b>{one.name}</b>
            <Button aria-label={libraryText.startNamed(one.name)} onClick={() => void start(one)}>
              <icons.Play />
              {libraryText.start}
            </Button>
            <Button aria-label={libraryText.editNamed(one.name)} onClick={() => edit(one)}>
              {libraryText.edit}
            </Button>
            {problem.name === one.name && problem.text !== '' && <p role="alert">{problem.text}</p>}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** The editor takes it as it takes any file. */
const edit = ({ name, text }: SavedScenario) => openFileInEditor(new File([text], name));

/** Every pack with those of its scenarios that pass the search and the filters. */
const foundIn = ({ packs, cards }: LibraryData, wanted: LibraryFilter): readonly ScenarioCardGroup[] =>
  packs.map(({ id, title }) => ({
    id,
    title,
    cards: cards.filter((card) => card.pack === id && scenarioMatches(card, wanted)),
  }));

/** Whether the words alone are found somewhere: then it is the filters that leave nothing. */
const isKnown = ({ cards }: LibraryData, text: string): boolean =>
  cards.some((card) => scenarioMatches(card, { ...NO_FILTER, text }));

/** The scenario that runs below, else the first. */
function presentOf({ cards }: LibraryData): string {
  const running = useStore.getState().scenario?.name;
  return (cards.find(({ name }) => name === running) ?? cards[0])?.name ?? '';
}

/** The topic of a scenario and its number within that topic. */
function placeOf({ packs, cards }: LibraryData, card: LibraryCard): string {
  const title = packs.find(({ id }) => id === card.pack)?.title;
  const number = cards.filter(({ pack }) => pack === card.pack).indexOf(card) + 1;
  return title === undefined ? '' : libraryText.place(title, number);
}
