import { useState } from 'react';
import { Button } from '../../../kit/controls/index.ts';
import { hasMajority, leaderOf, NO_MAJORITY_TEXT } from '../../../../narration/index.ts';
import { actions, useStore } from '../../../store/index.ts';
import { ServerChoice, useCommand } from '../shared/CommandButtons.tsx';
import { RejectionMessage, PanelNote } from '../shared/parts.tsx';
import { PendingChange } from './PendingChange.tsx';
import { ReplacementGuide } from './ReplacementGuide.tsx';
import { ConfigurationSteps } from './ConfigurationSteps.tsx';
import { RemovedServerNotice } from './RemovedServerNotice.tsx';
import styles from '../shared/parts.module.css';

const labels = {
  actions: 'Membership',
  add: 'Add a server',
  remove: 'Remove',
  change: 'Change membership',
  noLeader: 'Only a leader can change the membership, and there is no leader right now.',
  oneAtATime:
    'Raft allows one membership change at a time, so some actions are unavailable until the current change finishes.',
} as const;

/** The progress of the current membership change. Renders nothing if there is none. */
export const MembershipProgress = () => (
  <>
    <ReplacementGuide />
    <RemovedServerNotice />
    <ConfigurationSteps />
    <PendingChange />
  </>
);

/** "Add a server" stays available during a change, because the leader queues it. The other actions are disabled. */
export function MembershipActions() {
  // `step` is the phase of the change in progress, or null if there is none.
  const { current: configuration, step } = useStore((state) => state.membership);
  const hasLeader = useStore((state) => leaderOf(state) !== undefined);
  const isMajorityUp = useStore(hasMajority);
  const { runCommand, rejection } = useCommand();
  const [isChoosing, setIsChoosing] = useState(false);
  const isBlocked = !hasLeader || step !== null;
  return (
    <div className={styles.commands} role="group" aria-label={labels.actions}>
      <Button unavailable={!hasLeader} onClick={() => void runCommand('addServer', {})}>
        {labels.add}
      </Button>
      <Button
        unavailable={isBlocked}
        aria-expanded={isChoosing && !isBlocked}
        onClick={() => setIsChoosing(!isChoosing)}
      >
        {labels.remove}…
      </Button>
      <Button unavailable={isBlocked} onClick={() => actions.openDialog('membershipChange')}>
        {labels.change}…
      </Button>
      {isChoosing && !isBlocked && (
        <ServerChoice
          label={labels.remove}
          servers={[...configuration.voters, ...configuration.learners]}
          onChoose={(server) => {
            setIsChoosing(false);
            void runCommand('removeServer', { server });
          }}
        />
      )}
      {!isMajorityUp && <PanelNote>{NO_MAJORITY_TEXT}</PanelNote>}
      {isMajorityUp && isBlocked && <PanelNote>{hasLeader ? labels.oneAtATime : labels.noLeader}</PanelNote>}
      <RejectionMessage text={rejection} />
    </div>
  );
}
