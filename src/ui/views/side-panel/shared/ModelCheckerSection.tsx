import { useState } from 'react';
import { Button, icons } from '../../../kit/controls/index.ts';
import {
  ANY_SERVER,
  actions,
  type ModelCheckPreset,
  type Explanation,
  type Selection,
  useStore,
} from '../../../store/index.ts';
import { LinkButton, PanelNote } from './parts.tsx';

const labels = {
  button: 'Can this happen?',
  note: 'The model checker explores the possible orders of events, starting from the current state.',
} as const;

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
function suggestionsFor(selection: Selection, explanation: Explanation | null): readonly Suggestion[] {
  if (selection.kind === 'entry') return [entryLostSuggestion(selection)];
  if (selection.kind === 'server')
    return [[`Can S${selection.server} win an election?`, { kind: 'winsElection', server: selection.server }]];
  if (explanation?.diagnosis?.kind === 'notCommitted') return [entryLostSuggestion(explanation.diagnosis)];
  const condition = { name: 'leaderElected', args: { server: ANY_SERVER } } as const;
  if (explanation?.diagnosis?.kind === 'noLeader')
    return [['Can a leader be elected?', { kind: 'condition', condition }]];
  return (
    explanation?.event?.outcomes
      .flatMap((outcome) => (outcome.what === 'cannotCommitOlderTerm' ? [entryLostSuggestion(outcome)] : []))
      .slice(0, 1) ?? []
  );
}

/** A button that reveals general questions for the model checker, and one about the selection or its explanation. */
export function ModelCheckerSection({ explanation }: { readonly explanation: Explanation | null }) {
  const selection = useStore((state) => state.selection);
  const [isOpen, setIsOpen] = useState(false);
  return (
    <div>
      <Button aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
        {labels.button}
        <icons.ChevronDown />
      </Button>
      {isOpen && (
        <>
          <ul>
            {[...suggestionsFor(selection, explanation), ...GENERAL_SUGGESTIONS].map(([label, question]) => (
              <li key={label}>
                <LinkButton onClick={() => actions.openModelChecker({ question })}>{label}</LinkButton>
              </li>
            ))}
          </ul>
          <PanelNote size="small">{labels.note}</PanelNote>
        </>
      )}
    </div>
  );
}
