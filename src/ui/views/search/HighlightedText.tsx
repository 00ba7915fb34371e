import type { ReactNode } from 'react';
import { renderTranslationSafeSentence } from '../../kit/jsx/text-run.ts';
import { CONFIGURATION_SUBSCRIPT, subscriptedParts } from '../../components/text/SubscriptText.tsx';
import { splitAtMatches } from '../../components/text/text-search.ts';
import styles from './SearchDialog.module.css';

interface HighlightProps {
  readonly text: string;
  readonly terms: readonly string[];
}

/** Text with the search terms highlighted, except in names such as C_old, whose subscripts must stay in one piece. */
export function HighlightedText({ text, terms }: HighlightProps): ReactNode {
  // Splitting puts the subscripts at the odd positions.
  const parts = text
    .split(CONFIGURATION_SUBSCRIPT)
    .flatMap((piece, i) => (i % 2 === 1 ? subscriptedParts(`C_${piece}`) : withHighlightedMatches(piece, terms)));
  const reactKey = [text, ...terms].join('\n');
  return renderTranslationSafeSentence(reactKey, parts);
}

const withHighlightedMatches = (text: string, terms: readonly string[]): ReactNode[] =>
  splitAtMatches(text, terms).map(({ text, isMatch }) => (isMatch ? highlight(text) : text));

const highlight = (text: string): ReactNode => <mark className={styles.match}>{text}</mark>;
