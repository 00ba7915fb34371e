import { useShallow } from 'zustand/shallow';
import {
  type ServerReplacement,
  currentReplacement,
  type ReplacementStep,
} from '../../../components/membership/replacement.ts';
import { Button } from '../../../kit/controls/index.ts';
import { leaderOf } from '../../../../narration/index.ts';
import { actions, useStore } from '../../../store/index.ts';
import { scrollFormIntoView, useCommand } from '../shared/CommandButtons.tsx';
import { TextButton, RejectionMessage, PanelNote, PanelSection } from '../shared/parts.tsx';
import styles from './membership.module.css';

const labels = {
  title: ({ oldServer, newServer }: ServerReplacement) => `Replacing S${oldServer} with S${newServer}`,
  newServerStarts: ({ newServer }: ServerReplacement) => `S${newServer} starts with an empty disk.`,
  steps: {
    catchingUp: ({ newServer }: ServerReplacement) =>
      `S${newServer} catches up with the leader’s log but does not count toward a majority yet.`,
    addingNewServer: ({ newServer }: ServerReplacement) => `S${newServer} becomes a member.`,
    removingOldServer: ({ oldServer }: ServerReplacement) => `S${oldServer} is removed from the configuration.`,
    done: ({ oldServer }: ServerReplacement) => `S${oldServer} can be shut down permanently.`,
  },
  oldServerShutDown: ({ oldServer }: ServerReplacement) => `S${oldServer} is shut down permanently.`,
  donePrefix: 'Done: ',
  noLeader: 'There is no leader right now. Continue the replacement once a leader is elected.',
  abandoned:
    'The replacement has stopped. Either the leader aborted it, or a new leader took over and never received the request.',
  resume: 'Continue',
  pitfalls: 'See what goes wrong:',
  removeFirst: 'if the old server is removed first',
  reuseId: 'if the old server rejoins with an empty disk',
} as const;

const STEPS: readonly ReplacementStep[] = ['catchingUp', 'addingNewServer', 'removingOldServer', 'done'];

interface ReplacementGuideProps {
  /** If set, the guide appears only when this server is the old or the new one. */
  readonly server?: number;
}

/** A step-by-step guide to replacing a server (dissertation §4.4). */
export function ReplacementGuide({ server }: ReplacementGuideProps) {
  const replacement = useStore(useShallow(currentReplacement));
  const isOldServerDown = useStore(
    ({ servers }) => replacement !== null && servers[replacement.oldServer]?.status === 'down',
  );
  if (replacement === null) return null;
  const { oldServer, newServer, step, isAbandoned } = replacement;
  if (server !== undefined && server !== oldServer && server !== newServer) return null;
  const currentStepIndex = STEPS.indexOf(step);
  return (
    <PanelSection title={labels.title(replacement)}>
      {/* Above the steps, so that no other button moves under the pointer when this one disappears. */}
      {isAbandoned && <ContinueButton {...replacement} />}
      <ol ref={scrollFormIntoView} className={styles.replacing}>
        <Step progress="done">{labels.newServerStarts(replacement)}</Step>
        {STEPS.map((name, i) => (
          <Step key={name} progress={i < currentStepIndex ? 'done' : i === currentStepIndex ? 'now' : 'later'}>
            {name === 'done' && isOldServerDown
              ? labels.oldServerShutDown(replacement)
              : labels.steps[name](replacement)}
          </Step>
        ))}
      </ol>
      <PanelNote>{labels.pitfalls}</PanelNote>
      <ScenarioLink name="remove-before-add">{labels.removeFirst}</ScenarioLink>
      <ScenarioLink name="old-name-empty-disk">{labels.reuseId}</ScenarioLink>
    </PanelSection>
  );
}

const Step = ({ progress, children }: { readonly progress: 'done' | 'now' | 'later'; readonly children: string }) => (
  <li data-place={progress} aria-current={progress === 'now' ? 'step' : undefined}>
    {progress === 'done' && <span className="visually-hidden">{labels.donePrefix}</span>}
    {children}
  </li>
);

/** Requests the remaining steps again, because a queued change is lost when the leader aborts it or steps down. */
function ContinueButton({ oldServer, newServer, step }: ServerReplacement) {
  const hasLeader = useStore((state) => leaderOf(state) !== undefined);
  const isLearner = useStore(({ servers }) => servers[oldServer]?.nonVoterStatus === 'learner');
  const { runCommand, rejection } = useCommand();
  const continueReplacement = async () => {
    // The new server gets the old one's status: 'demote' makes it a learner, and 'promote' a voter.
    // `runCommand` returns the reason for a rejection, or '' on success.
    if (step === 'catchingUp' && (await runCommand(isLearner ? 'demote' : 'promote', { server: newServer })) !== '')
      return;
    await runCommand('removeServer', { server: oldServer });
  };
  return (
    <div className={styles.resume}>
      <p>{hasLeader ? labels.abandoned : labels.noLeader}</p>
      <Button unavailable={!hasLeader} onClick={() => void continueReplacement()}>
        {labels.resume}
      </Button>
      <RejectionMessage text={rejection} />
    </div>
  );
}

/** A button that opens a scenario. Undo restores the previous run. */
const ScenarioLink = ({ name, children }: { readonly name: string; readonly children: string }) => (
  <TextButton className={styles.scenarioLink} onClick={() => void actions.openScenario(name, { playing: false })}>
    {children}
  </TextButton>
);
