import { useId } from 'react';
import { cx } from '../../kit/controls/index.ts';
import type { GlossarySection } from '../../../content/glossary/index.ts';
import type { SearchEntryKind } from './entries.ts';
import { HighlightedText } from './HighlightedText.tsx';
import { type SearchHit, type SearchResults, rowsPerGroup } from './results.ts';
import { searchText } from './text.ts';
import styles from './SearchDialog.module.css';

/** An item in the list, which the arrow keys select and Enter activates. */
export type SearchOption =
  | { readonly kind: 'hit'; readonly hit: SearchHit }
  /** A suggested search term. */
  | { readonly kind: 'word'; readonly word: string }
  /** Shows all results of one kind, or returns to all kinds if `expandedKind` is null. */
  | { readonly kind: 'more'; readonly expandedKind: SearchEntryKind | null; readonly label: string };

export interface SearchOptionGroup {
  readonly title: string;
  readonly options: readonly SearchOption[];
}

const wordOption = (term: string): SearchOption => ({ kind: 'word', word: term });

/** The glossary topics, which are shown before the user types anything. */
export const topicOptions = (sections: readonly GlossarySection[]): readonly SearchOptionGroup[] =>
  sections.map(({ title, entries }) => ({ title, options: entries.map(({ name }) => wordOption(name)) }));

/** Lists all of the given scenarios, without a limit. */
export const optionsForScenarios = (hits: readonly SearchHit[]): readonly SearchOptionGroup[] =>
  hits.length === 0 ? [] : [{ title: searchText.kinds.scenario, options: hits.map((hit) => ({ kind: 'hit', hit })) }];

/** Builds the list from at most `maxRows` results, or from all results of `expandedKind` if that is set. */
export function optionsForResults(
  { groups, glossaryTopic, suggestions }: SearchResults,
  maxRows: number,
  expandedKind: SearchEntryKind | null,
): readonly SearchOptionGroup[] {
  if (groups.length === 0 && !glossaryTopic)
    return [
      {
        title: searchText.suggestions,
        options: (suggestions.length > 0 ? suggestions : searchText.examples).map(wordOption),
      },
    ];
  const rowCounts = rowsPerGroup(groups, maxRows);
  return groups.flatMap(({ kind, hits }, i) => {
    if (expandedKind !== null && expandedKind !== kind) return [];
    const shownHits = expandedKind ? hits : hits.slice(0, rowCounts[i]);
    const label = expandedKind ? searchText.backToAllResults : searchText.showAll(hits.length);
    const moreOption: SearchOption = { kind: 'more', expandedKind: expandedKind ? null : kind, label };
    const hitOptions = shownHits.map((hit): SearchOption => ({ kind: 'hit', hit }));
    return [
      {
        title: searchText.kinds[kind],
        options: expandedKind || shownHits.length < hits.length ? [...hitOptions, moreOption] : hitOptions,
      },
    ];
  });
}

interface Props {
  readonly id: string;
  readonly groups: readonly SearchOptionGroup[];
  readonly wordsToHighlight: readonly string[];
  readonly activeOption: SearchOption | undefined;
  readonly idOf: (choice: SearchOption) => string;
  readonly onChoose: (choice: SearchOption) => void;
}

/** The list of results. The focus stays in the search field, whose `aria-activedescendant` names the active one. */
export function SearchOptions({ id, groups, ...groupProps }: Props) {
  return (
    <div id={id} role="listbox" aria-label={searchText.results} className={styles.list}>
      {groups.map((group) => (
        <Group key={group.title} group={group} {...groupProps} />
      ))}
    </div>
  );
}

function Group({
  group,
  wordsToHighlight,
  activeOption,
  idOf,
  onChoose,
}: Omit<Props, 'id' | 'groups'> & { readonly group: SearchOptionGroup }) {
  const titleId = useId();
  const renderOption = (choice: SearchOption) => (
    <div
      key={idOf(choice)}
      id={idOf(choice)}
      role="option"
      aria-selected={choice === activeOption}
      className={cx(styles.choice, styles[choice.kind])}
      onPointerDown={(event) => event.preventDefault()}
      onClick={() => onChoose(choice)}
    >
      {choice.kind === 'hit' ? (
        <Hit hit={choice.hit} terms={wordsToHighlight} />
      ) : choice.kind === 'word' ? (
        choice.word
      ) : (
        choice.label
      )}
    </div>
  );
  const moreOptions = group.options.filter(({ kind }) => kind === 'more');
  return (
    <div role="group" aria-labelledby={titleId} className={styles.group}>
      <div id={titleId} role="presentation" className={styles.title}>
        {group.title}
      </div>
      <div role="presentation" className={styles.choices}>
        {group.options.filter(({ kind }) => kind !== 'more').map(renderOption)}
      </div>
      {moreOptions.map(renderOption)}
    </div>
  );
}

/** A result's title, and the line that shows why it matched. */
function Hit({
  hit: { entry, excerpt, glossaryTopicName },
  terms,
}: {
  readonly hit: SearchHit;
  readonly terms: readonly string[];
}) {
  return (
    <>
      <span className={styles.head}>
        <b>
          <HighlightedText text={entry.title} terms={terms} />
        </b>
        {entry.secondaryText !== '' && <span>{entry.secondaryText}</span>}
      </span>
      <span className={styles.why}>
        {glossaryTopicName !== '' && <b>{excerpt === '' ? glossaryTopicName : `${glossaryTopicName}: `}</b>}
        <HighlightedText text={excerpt} terms={terms} />
      </span>
    </>
  );
}
