import { useState } from 'react';
import { Button } from '../../../design/controls/index.ts';
import { hasMajority, leaderOf, NO_MAJORITY } from '../../../narration/index.ts';
import { actions, useStore } from '../../../store/index.ts';
import { OneOf, useCommand } from '../Commands.tsx';
import { Problem, Quiet } from '../parts.tsx';
import { Change } from './Change.tsx';
import { Replacing } from './Replacing.tsx';
import { Steps } from './Steps.tsx';
import { Unaware } from './Unaware.tsx';
import styles from '../parts.module.css';

const words = {
  acts: 'Change the members',
  add: 'Add a server',
  remove: 'Remove',
  change: 'Change members',
  nobodyLeads: 'Only a leader can change the members, and nobody leads now.',
  oneAtATime: 'One change at a time: the grey ones wait until this one is done.',
} as const;

/** How far a change of the members is, and what can be done about them. */
export const Members = () => (
  <>
    <Replacing />
    <Unaware />
    <Steps />
    <Change />
    <Acts />
  </>
);

/** A further server may be asked for at any time: it waits its turn. The others are grey while they must wait. */
function Acts() {
  const { now, step } = useStore((state) => state.members);
  const isLed = useStore((state) => leaderOf(state) !== undefined);
  const isMajorityUp = useStore(hasMajority);
  const { run, problem } = useCommand();
  const [asks, setAsks] = useState(false);
  const waits = !isLed || step !== null;
  return (
    <div className={styles.commands} role="group" aria-label={words.acts}>
      <Button unavailable={!isLed} onClick={() => void run('addServer', {})}>
        {words.add}
      </Button>
      <Button unavailable={waits} aria-expanded={asks && !waits} onClick={() => setAsks(!asks)}>
        {words.remove}…
      </Button>
      <Button unavailable={waits} onClick={() => actions.openDialog('members')}>
        {words.change}…
      </Button>
      {asks && !waits && (
        <OneOf
          label={words.remove}
          servers={[...now.voters, ...now.learners]}
          onChoose={(server) => {
            setAsks(false);
            void run('removeServer', { server });
          }}
        />
      )}
      {!isMajorityUp && <Quiet>{NO_MAJORITY}</Quiet>}
      {isMajorityUp && waits && <Quiet>{isLed ? words.oneAtATime : words.nobodyLeads}</Quiet>}
      <Problem text={problem} />
    </div>
  );
}
