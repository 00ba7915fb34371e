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

/** How far a change of the members is, and what can be done about them. */
export const MembershipSection = () => (
  <>
    <ReplacementGuide />
    <RemovedServerNotice />
    <ConfigurationSteps />
    <PendingChange />
    <MembershipActions />
  </>
);

/** A further server may be asked for at any time: it waits its turn. The others are grey while they must wait. */
function MembershipActions() {
  const { now, step } = useStore((state) => state.members);
  const isLed = useStore((state) => leaderOf(state) !== undefined);
  const isMajorityUp = useStore(hasMajority);
  const { run, problem } = useCommand();
  const [asks, setAsks] = useState(false);
  const waits = !isLed || step !== null;
  return (
    <div className={styles.commands} role="group" aria-label={labels.actions}>
      <Button unavailable={!isLed} onClick={() => void run('addServer', {})}>
        {labels.add}
      </Button>
      <Button unavailable={waits} aria-expanded={asks && !waits} onClick={() => setAsks(!asks)}>
        {labels.remove}…
      </Button>
      <Button unavailable={waits} onClick={() => actions.openDialog('members')}>
        {labels.change}…
      </Button>
      {asks && !waits && (
        <ServerChoice
          label={labels.remove}
          servers={[...now.voters, ...now.learners]}
          onChoose={(server) => {
            setAsks(false);
            void run('removeServer', { server });
          }}
        />
      )}
      {!isMajorityUp && <PanelNote>{NO_MAJORITY_TEXT}</PanelNote>}
      {isMajorityUp && waits && <PanelNote>{isLed ? labels.oneAtATime : labels.noLeader}</PanelNote>}
      <RejectionMessage text={problem} />
    </div>
  );
}
