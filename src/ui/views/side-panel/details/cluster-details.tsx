/** What the Details tab shows when nothing is selected. */
import { FieldList, FieldRow } from '../../../components/fields/fields.tsx';
import { activeJointConfiguration, nextDecision } from '../../../components/quorum/pending-decisions.ts';
import { selectShowsVerdicts } from '../../../components/question/lesson-selectors.ts';
import { DisabledRuleChip } from '../../../components/rules/DisabledRuleChip.tsx';
import { OptionsChip } from '../../../components/rules/OptionsChip.tsx';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { Button } from '../../../kit/controls/index.ts';
import { RoleGlyph } from '../../../kit/glyphs/index.ts';
import { isJoint, quorumOf } from '../../../../narration/index.ts';
import { actions, useStore } from '../../../store/index.ts';
import { OperationList } from '../clients/OperationList.tsx';
import { MembershipActions, MembershipProgress } from '../membership/MembershipSection.tsx';
import { QuorumSection } from '../membership/QuorumSection.tsx';
import { PanelNote, PanelSection } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import styles from './DetailsTab.module.css';
import { FieldColumns } from './FieldColumns.tsx';
import { MessagesInFlightList } from './MessagesInFlightList.tsx';

const labels = {
  hint: 'Select a server, message or log entry to see its state.',
  seed: 'Seed',
  majority: 'Majority',
  /** With the majority rule turned off, a quorum may be less than a majority. */
  quorum: 'Quorum',
  count: (needed: number, voters: number) => `${needed} of ${voters}`,
  servers: 'Servers',
} as const;

const useQuorumState = () => useStoreFields('serverCount', 'servers', 'membership', 'network', 'logs', 'disabledRules');

/** The run's seed and majority, any rules and options that differ from the paper, and any membership change. */
export function ClusterDetails() {
  const seed = useStore((state) => state.run?.seed ?? 0);
  const needed = useStore(quorumOf);
  const { voters } = useStore((state) => state.membership.current);
  const hasSingleMajority = useStore((state) => activeJointConfiguration(state) === undefined);
  const decision = nextDecision(useQuorumState());
  const isQuestionOpen = useStore((state) => state.isScenarioQuestionOpen || !selectShowsVerdicts(state));
  return (
    <>
      <PanelNote size="small">{labels.hint}</PanelNote>
      <FieldColumns>
        <FieldList>
          <FieldRow name={labels.seed}>{seed}</FieldRow>
        </FieldList>
        {hasSingleMajority && (
          <FieldList>
            <FieldRow name={needed * 2 > voters.length ? labels.majority : labels.quorum}>
              {labels.count(needed, voters.length)}
            </FieldRow>
          </FieldList>
        )}
      </FieldColumns>
      <div className={styles.chips}>
        <DisabledRuleChip />
        <OptionsChip />
      </div>
      {/* The two tallies of joint consensus take the place of the majority. */}
      {!isQuestionOpen && decision && isJoint(decision.configuration) && (
        <QuorumSection decision={decision} isSubsection />
      )}
      <MembershipProgress />
    </>
  );
}

/** The next quorum that the cluster needs, and lists of things to select. */
export function MoreClusterDetails() {
  const state = useQuorumState();
  const decision = nextDecision(state);
  return (
    <>
      <PanelSection title={labels.servers}>
        <div className={styles.row}>
          {state.servers.slice(1).map(({ id, role, status, currentTerm }) => (
            <Button key={id} className={styles.server} onClick={() => actions.select({ kind: 'server', server: id })}>
              <RoleGlyph role={role} status={status} term={currentTerm} size={18} />
              {sidePanelText.server(id)}
            </Button>
          ))}
        </div>
      </PanelSection>
      <MembershipActions />
      {decision && !isJoint(decision.configuration) && <QuorumSection decision={decision} isSubsection />}
      <MessagesInFlightList />
      <OperationList />
    </>
  );
}
