import { Button } from '../../../kit/controls/index.ts';
import { actions, type ModelCheckPreset, type Explanation, type Selection, useStore } from '../../../store/index.ts';
import { PanelSection } from './parts.tsx';
import styles from './parts.module.css';

type Offer = readonly [label: string, question: NonNullable<ModelCheckPreset['question']>];

const ALWAYS: readonly Offer[] = [
  ['Can a committed entry be lost?', { kind: 'committedLost' }],
  ['What could happen next?', 'next'],
];
const lost = ({ index, term }: { readonly index: number; readonly term: number }): Offer => [
  `Can entry ${index} still be lost?`,
  { kind: 'entryLost', index, term },
];

/** About what is selected; else about what has not happened, or was refused. */
function offersAbout(selection: Selection, story?: Explanation): readonly Offer[] {
  if (selection.kind === 'entry') return [lost(selection)];
  if (selection.kind === 'server')
    return [[`Can S${selection.server} win an election?`, { kind: 'wins', server: selection.server }]];
  if (story?.diagnosis?.kind === 'notCommitted') return [lost(story.diagnosis)];
  if (story?.diagnosis?.kind === 'noLeader')
    return [
      ['Can a leader be elected?', { kind: 'condition', condition: { name: 'leaderElected', args: { server: 0 } } }],
    ];
  return story?.event?.happenings.flatMap((one) => (one.what === 'mustNotCommit' ? [lost(one)] : [])).slice(0, 1) ?? [];
}

const buttonsOf = (offers: readonly Offer[]) => (
  <div className={styles.commands}>
    {offers.map(([label, question]) => (
      <Button key={label} onClick={() => actions.openModelChecker({ question })}>
        {label}
      </Button>
    ))}
  </div>
);

/** The way from the selection, or from what Why? tells, to "Can this happen?", with the question filled in. */
export function ModelCheckerButton({ story }: { readonly story?: Explanation }) {
  const offers = offersAbout(
    useStore((state) => state.selection),
    story,
  );
  return offers.length > 0 && buttonsOf(offers);
}

/** Below why it is so in this run: what can happen in all of them. */
export const ModelCheckerSection = () => (
  <PanelSection
    title="Can this happen?"
    note="The model checker explores the possible orders of events, starting from the current state."
  >
    <div className={styles.allRuns}>{buttonsOf(ALWAYS)}</div>
  </PanelSection>
);
