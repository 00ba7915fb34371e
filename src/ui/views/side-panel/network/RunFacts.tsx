import { FieldList, FieldRow } from '../../../components/fields/fields.tsx';
import { activeJointConfiguration } from '../../../components/quorum/pending-decisions.ts';
import { quorumOf } from '../../../../narration/index.ts';
import { useStore } from '../../../store/index.ts';
import { PanelSection } from '../shared/parts.tsx';

const labels = {
  title: 'This run',
  seed: 'Seed',
  majority: 'Majority',
  /** With the majority rule turned off, a quorum may be less than a majority. */
  quorum: 'Quorum',
} as const;

/** The run's random seed and its quorum size. During joint consensus, the Details tab shows the two quorums instead. */
export function RunFacts() {
  const seed = useStore((state) => state.run?.seed ?? 0);
  const quorumSize = useStore(quorumOf);
  const voterCount = useStore((state) => state.membership.current.voters.length);
  const hasSingleMajority = useStore((state) => activeJointConfiguration(state) === undefined);
  return (
    <PanelSection title={labels.title}>
      <FieldList>
        <FieldRow name={labels.seed}>{seed}</FieldRow>
        {hasSingleMajority && (
          <FieldRow name={quorumSize * 2 > voterCount ? labels.majority : labels.quorum}>
            {`${quorumSize} of ${voterCount}`}
          </FieldRow>
        )}
      </FieldList>
    </PanelSection>
  );
}
