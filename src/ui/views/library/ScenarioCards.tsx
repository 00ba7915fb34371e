import { memo, useId, useRef, type KeyboardEvent } from 'react';
import type { LibraryCard } from '../../store/index.ts';
import { asSentence } from '../../components/text/as-sentence.ts';
import { CardList } from '../../components/page/CardList.tsx';
import { HighlightedText } from '../../components/page/SearchField.tsx';
import { pageText } from '../../components/page/text.ts';
import { PreviewPicture } from '../../components/scenario-preview/PreviewPicture.tsx';
import { usePreview } from '../../components/scenario-preview/use-preview.ts';
import { matchingReferences } from './filter.ts';
import { libraryText } from './text.ts';
import styles from '../../components/page/CardList.module.css';

export interface ScenarioCardGroup {
  readonly id: string;
  readonly title: string;
  readonly cards: readonly LibraryCard[];
}

/** The scenario cards, grouped by topic. They share one tab stop, and the arrow keys move between them. */
export function ScenarioCards(props: {
  readonly groups: readonly ScenarioCardGroup[];
  readonly selectedName: string;
  readonly completedNames: readonly string[];
  /** The search terms to highlight. */
  readonly terms: readonly string[];
  /** `viaKeyboard` is true if an arrow key moved the focus to the card, and false if the card was clicked. */
  readonly onOpen: (name: string, viaKeyboard: boolean) => void;
  readonly onStart: (name: string) => void;
}) {
  const { groups, selectedName, completedNames, terms, onOpen, onStart } = props;
  const allCards = groups.flatMap(({ cards }) => cards);
  const tabStop = allCards.some(({ name }) => name === selectedName) ? selectedName : allCards[0]?.name;
  return (
    <CardList onMove={(name) => onOpen(name, true)}>
      {groups.map(({ id, title, cards }) => (
        <section key={id} className={styles.group} aria-labelledby={`topic-${id}`}>
          <header className={styles.groupHead}>
            <h2 id={`topic-${id}`}>{title}</h2>
            <span>{terms.length > 0 ? libraryText.resultCount(cards.length) : libraryText.inOrder(cards.length)}</span>
            <span className={styles.count}>
              {pageText.completedCount(cards.filter(({ name }) => completedNames.includes(name)).length, cards.length)}
            </span>
          </header>
          <ul className={styles.cards}>
            {cards.map((card) => (
              <Card
                key={card.name}
                card={card}
                isSelected={card.name === selectedName}
                isDone={completedNames.includes(card.name)}
                hasTabStop={card.name === tabStop}
                terms={terms}
                onOpen={onOpen}
                onStart={onStart}
              />
            ))}
          </ul>
        </section>
      ))}
    </CardList>
  );
}

/**
 * Shows a scenario's final state, its goal and the misconception that it addresses. A click opens the scenario's
 * details, and a double click starts it.
 */
const Card = memo(function Card(props: {
  readonly card: LibraryCard;
  readonly isSelected: boolean;
  readonly isDone: boolean;
  /** Whether this card is the list's single tab stop. */
  readonly hasTabStop: boolean;
  readonly terms: readonly string[];
  readonly onOpen: (name: string, viaKeyboard: boolean) => void;
  readonly onStart: (name: string) => void;
}) {
  const { card, isSelected, isDone, hasTabStop, terms, onOpen, onStart } = props;
  // `shows` says whether the preview is the timeline or the final logs.
  const { name, title, minutes, goal, misconception, shows, servers } = card;
  const button = useRef<HTMLButtonElement>(null);
  const preview = usePreview(name, button);
  const id = useId();
  const references = matchingReferences(card, terms);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    onStart(name);
  };
  return (
    <li className={styles.item}>
      <button
        ref={button}
        type="button"
        className={styles.card}
        data-card={name}
        aria-current={isSelected}
        aria-labelledby={`${id}-title ${id}-minutes`}
        aria-describedby={`${id}-about`}
        tabIndex={hasTabStop ? 0 : -1}
        onClick={() => onOpen(name, false)}
        onDoubleClick={() => onStart(name)}
        onKeyDown={onKeyDown}
      >
        <span className={styles.picture}>
          <PreviewPicture preview={preview} showsLogs={shows === 'logs'} defaultServerCount={servers} />
        </span>
        <span className={styles.body}>
          <span className={styles.head}>
            <b id={`${id}-title`} className={styles.title}>
              <HighlightedText text={title} terms={terms} />
            </b>
            <span id={`${id}-minutes`} className={styles.minutes}>
              {isDone && <CompletedMark />}
              <span aria-hidden="true">{pageText.minutes(minutes)}</span>
              <span className="visually-hidden">{pageText.minutesSpelledOut(minutes)}</span>
            </span>
          </span>
          <span id={`${id}-about`} className={styles.about}>
            <span>
              <HighlightedText text={goal} terms={terms} />
            </span>
            {misconception !== '' && (
              <span className={styles.misconception}>
                <b>{pageText.misconception}:</b> <HighlightedText text={asSentence(misconception)} terms={terms} />
              </span>
            )}
            {references.length > 0 && (
              <span className={styles.references}>
                <HighlightedText text={references.join(' · ')} terms={terms} />
              </span>
            )}
          </span>
        </span>
      </button>
    </li>
  );
});

/** The check mark for a scenario that the user has watched to the end. */
function CompletedMark() {
  return (
    <svg
      className={styles.tick}
      width="16"
      height="16"
      viewBox="0 0 16 16"
      role="img"
      aria-label={libraryText.completed}
    >
      <path d="M2.5 8.5l3.6 3.8L13.5 4" />
    </svg>
  );
}
