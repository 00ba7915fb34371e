/** Where words to look for are typed, and the marks where they were found; `text-search.ts` finds them. */
import type { ComponentProps, RefObject } from 'react';
import { icons } from '../../kit/controls/index.ts';
import { splitAtMatches } from './text-search.ts';
import { pageText } from './text.ts';
import cards from './CardList.module.css';
import page from './OverlayPage.module.css';
import styles from './Sidebar.module.css';

interface Props extends Omit<ComponentProps<'input'>, 'onChange' | 'value' | 'ref'> {
  readonly field: RefObject<HTMLInputElement | null>;
  readonly text: string;
  readonly onSearch: (text: string) => void;
  /** The key that leads here. */
  readonly hint?: string;
}

/** Words to look for. */
export function SearchField({ field, text, onSearch, hint = '/', ...input }: Props) {
  return (
    <label className={styles.search}>
      <icons.Search />
      <span className="visually-hidden">{pageText.search}</span>
      <input
        ref={field}
        type="search"
        placeholder={pageText.search}
        {...input}
        autoComplete="off"
        spellCheck={false}
        value={text}
        onChange={({ currentTarget }) => onSearch(currentTarget.value)}
      />
      {text.trim() === '' && hint !== '' && (
        <kbd className={page.key} aria-hidden="true">
          {hint}
        </kbd>
      )}
    </label>
  );
}

/** A text with the words that were searched for marked. */
export function HighlightedText({ text, terms }: { readonly text: string; readonly terms: readonly string[] }) {
  return splitAtMatches(text, terms).map(({ text, hit }, i) =>
    hit ? (
      <mark key={i} className={cards.hit}>
        {text}
      </mark>
    ) : (
      text
    ),
  );
}
