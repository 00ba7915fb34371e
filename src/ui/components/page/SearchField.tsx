/** The search field, and text with highlighted matches. The matching itself is in `text-search.ts`. */
import type { ComponentProps, RefObject } from 'react';
import { icons } from '../../kit/controls/index.ts';
import { CONFIGURATION_SUBSCRIPT, SubscriptText } from '../text/SubscriptText.tsx';
import { splitAtMatches } from './text-search.ts';
import { pageText } from './text.ts';
import cardStyles from './CardList.module.css';
import pageStyles from './OverlayPage.module.css';
import styles from './Sidebar.module.css';

interface Props extends Omit<ComponentProps<'input'>, 'onChange' | 'value' | 'ref'> {
  readonly inputRef: RefObject<HTMLInputElement | null>;
  readonly text: string;
  readonly onSearch: (text: string) => void;
  /** The keyboard shortcut that focuses the field, or '' for none. */
  readonly shortcutHint?: string;
}

export function SearchField({ inputRef, text, onSearch, shortcutHint = '/', ...input }: Props) {
  return (
    <label className={styles.search}>
      <icons.Search />
      <span className="visually-hidden">{pageText.search}</span>
      <input
        ref={inputRef}
        type="search"
        placeholder={pageText.search}
        {...input}
        autoComplete="off"
        spellCheck={false}
        value={text}
        onChange={({ currentTarget }) => onSearch(currentTarget.value)}
      />
      {text.trim() === '' && shortcutHint !== '' && (
        <kbd className={pageStyles.key} aria-hidden="true">
          {shortcutHint}
        </kbd>
      )}
    </label>
  );
}

interface HighlightProps {
  readonly text: string;
  readonly terms: readonly string[];
}

/** Text with the search terms marked. A configuration name is never marked, so that its subscript stays in one piece. */
export function HighlightedText({ text, terms }: HighlightProps) {
  return text
    .split(CONFIGURATION_SUBSCRIPT)
    .map((piece, i) =>
      i % 2 === 1 ? (
        <SubscriptText key={i} text={`C_${piece}`} />
      ) : (
        <MarkedMatches key={i} text={piece} terms={terms} />
      ),
    );
}

function MarkedMatches({ text, terms }: HighlightProps) {
  return splitAtMatches(text, terms).map(({ text, isMatch }, i) =>
    isMatch ? (
      <mark key={i} className={cardStyles.hit}>
        {text}
      </mark>
    ) : (
      text
    ),
  );
}
