import { Button } from '../../../kit/controls/index.ts';
import { actions, type ModelCheckPreset, type Explanation, type Selection, useStore } from '../../../store/index.ts';
import { PanelSection } from './parts.tsx';
import styles from './parts.module.css';

type Suggestion = readonly [label: string, question: NonNullable<ModelCheckPreset['question']>];

const GENERAL_SUGGESTIONS: readonly Suggestion[] = [
  ['Can a committed entry be lost?', { kind: 'committedEntryLost' }],
  ['What could happen next?', 'next'],
];
const entryLostSuggestion = ({ index, term }: { readonly index: number; readonly term: number }): Suggestion => [
  `Can entry ${index} still be lost?`,
  { kind: 'entryLost', index, term },
];

/** Returns model checker questions about the selection, or otherwise about what the explanation says didn't happen. */
function suggestionsFor(selection: Selection, explanation?: Explanation): readonly Suggestion[] {
  if (selection.kind === 'entry') return [entryLostSuggestion(selection)];
  if (selection.kind === 'server')
    return [[`Can S${selection.server} win an election?`, { kind: 'winsElection', server: selection.server }]];
  if (explanation?.diagnosis?.kind === 'notCommitted') return [entryLostSuggestion(explanation.diagnosis)];
  // `server: 0` accepts any server as the leader.
  if (explanation?.diagnosis?.kind === 'noLeader')
    return [
      ['Can a leader be elected?', { kind: 'condition', condition: { name: 'leaderElected', args: { server: 0 } } }],
    ];
  return (
    explanation?.event?.outcomes
      .flatMap((outcome) => (outcome.what === 'cannotCommitOlderTerm' ? [entryLostSuggestion(outcome)] : []))
      .slice(0, 1) ?? []
  );
}

const buttonsOf = (suggestions: readonly Suggestion[]) => (
  <div className={styles.commands}>
    {suggestions.map(([label, question]) => (
      <Button key={label} onClick={() => actions.openModelChecker({ question })}>
        {label}
      </Button>
    ))}
  </div>
);

/** Buttons that open the model checker with a question about the selection or the current explanation. */
export function ModelCheckerButton({ explanation }: { readonly explanation?: Explanation }) {
  const suggestions = suggestionsFor(
    useStore((state) => state.selection),
    explanation,
  );
  return suggestions.length > 0 && buttonsOf(suggestions);
}

/** General model checker questions, shown at the end of the Why? tab. */
export const ModelCheckerSection = () => (
  <PanelSection
    title="Can this happen?"
    note="The model checker explores the possible orders of events, starting from the current state."
  >
    <div className={styles.suggestions}>{buttonsOf(GENERAL_SUGGESTIONS)}</div>
  </PanelSection>
);
