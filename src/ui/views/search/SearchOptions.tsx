import { useId } from 'react';
import { HighlightedText } from '../../components/page/SearchField.tsx';
import { cx } from '../../kit/controls/index.ts';
import type { GlossarySection } from '../../../content/glossary/index.ts';
import type { SearchEntryKind } from './entries.ts';
import { type SearchHit, type SearchResults, rowsPerGroup } from './results.ts';
import { searchText } from './text.ts';
import styles from './SearchDialog.module.css';

/** What the arrows go through and Enter takes. */
export type SearchOption =
  | { readonly kind: 'hit'; readonly hit: SearchHit }
  /** To be looked for instead. */
  | { readonly kind: 'word'; readonly word: string }
  /** Everything of this kind; null: of all kinds again. */
  | { readonly kind: 'more'; readonly only: SearchEntryKind | null; readonly label: string };

export interface SearchOptionGroup {
  readonly title: string;
  readonly choices: readonly SearchOption[];
}

const word = (one: string): SearchOption => ({ kind: 'word', word: one });

/** Before anything is typed. */
export const topicOptions = (concepts: readonly GlossarySection[]): readonly SearchOptionGroup[] =>
  concepts.map(({ title, entries }) => ({ title, choices: entries.map(({ name }) => word(name)) }));

/** @param room for so many results; `only`: all of this kind, however many */
export function optionsForResults(
  { groups, topic, near }: SearchResults,
  room: number,
  only: SearchEntryKind | null,
): readonly SearchOptionGroup[] {
  if (groups.length === 0 && !topic)
    return [{ title: searchText.near, choices: (near.length > 0 ? near : searchText.examples).map(word) }];
  const shares = rowsPerGroup(groups, room);
  return groups.flatMap(({ kind, hits }, i) => {
    if (only !== null && only !== kind) return [];
    const shown = only ? hits : hits.slice(0, shares[i]);
    const label = only ? searchText.everything : searchText.all(hits.length);
    const more: SearchOption = { kind: 'more', only: only ? null : kind, label };
    const choices = shown.map((hit): SearchOption => ({ kind: 'hit', hit }));
    return [
      { title: searchText.kinds[kind], choices: only || shown.length < hits.length ? [...choices, more] : choices },
    ];
  });
}

interface Props {
  readonly id: string;
  readonly groups: readonly SearchOptionGroup[];
  readonly terms: readonly string[];
  readonly active: SearchOption | undefined;
  readonly idOf: (choice: SearchOption) => string;
  readonly onChoose: (choice: SearchOption) => void;
}

/** The focus stays in the field, which names the active one. */
export function SearchOptions({ id, groups, ...choosing }: Props) {
  return (
    <div id={id} role="listbox" aria-label={searchText.results} className={styles.list}>
      {groups.map((group) => (
        <Group key={group.title} group={group} {...choosing} />
      ))}
    </div>
  );
}

function Group({
  group,
  terms,
  active,
  idOf,
  onChoose,
}: Omit<Props, 'id' | 'groups'> & { readonly group: SearchOptionGroup }) {
  const title = useId();
  const option = (choice: SearchOption) => (
    <div
      key={idOf(choice)}
      id={idOf(choice)}
      role="option"
      aria-selected={choice === active}
      className={cx(styles.choice, styles[choice.kind])}
      onPointerDown={(event) => event.preventDefault()}
      onClick={() => onChoose(choice)}
    >
      {choice.kind === 'hit' ? (
        <Found hit={choice.hit} terms={terms} />
      ) : choice.kind === 'word' ? (
        choice.word
      ) : (
        choice.label
      )}
    </div>
  );
  const more = group.choices.filter(({ kind }) => kind === 'more');
  return (
    <div role="group" aria-labelledby={title} className={styles.group}>
      <div id={title} role="presentation" className={styles.title}>
        {group.title}
      </div>
      <div role="presentation" className={styles.choices}>
        {group.choices.filter(({ kind }) => kind !== 'more').map(option)}
      </div>
      {more.map(option)}
    </div>
  );
}

/** Its title, and the line that says why it is here. */
function Found({ hit: { entry, why, topic }, terms }: { readonly hit: SearchHit; readonly terms: readonly string[] }) {
  return (
    <>
      <span className={styles.head}>
        <b>
          <HighlightedText text={entry.title} terms={terms} />
        </b>
        {entry.aside !== '' && <span>{entry.aside}</span>}
      </span>
      <span className={styles.why}>
        {topic !== '' && <b>{why === '' ? topic : `${topic}: `}</b>}
        <HighlightedText text={why} terms={terms} />
      </span>
    </>
  );
}
