import { CONFIGURATION_SUBSCRIPT, SubscriptText } from '../../components/text/SubscriptText.tsx';
import { splitAtMatches } from '../../components/text/text-search.ts';
import styles from './SearchDialog.module.css';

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
      <mark key={i} className={styles.match}>
        {text}
      </mark>
    ) : (
      text
    ),
  );
}
