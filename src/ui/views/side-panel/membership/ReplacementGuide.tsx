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
import { LineButton, RejectionMessage, PanelNote, PanelSection } from '../shared/parts.tsx';
import styles from './membership.module.css';

const labels = {
  title: ({ old: oldServer, added: newServer }: ServerReplacement) => `Replacing S${oldServer} with S${newServer}`,
  starts: ({ added: newServer }: ServerReplacement) => `S${newServer} starts with an empty disk.`,
  steps: {
    catchesUp: ({ added: newServer }: ServerReplacement) =>
      `S${newServer} catches up with the leader’s log but does not count toward a majority yet.`,
    joins: ({ added: newServer }: ServerReplacement) => `S${newServer} becomes a member.`,
    leaves: ({ old: oldServer }: ServerReplacement) => `S${oldServer} is removed from the configuration.`,
    done: ({ old: oldServer }: ServerReplacement) => `S${oldServer} can be shut down permanently.`,
  },
  isOff: ({ old: oldServer }: ServerReplacement) => `S${oldServer} is shut down permanently.`,
  isDone: 'Done: ',
  noLeader: 'There is no leader right now. Continue the replacement once a leader is elected.',
  dropped:
    'The replacement has stopped. Either the leader aborted it, or a new leader took over and never received the request.',
  resume: 'Continue',
  pitfalls: 'See what goes wrong:',
  removeFirst: 'if the old server is removed first',
  reuseId: 'if the old server rejoins with an empty disk',
} as const;

const STEPS: readonly ReplacementStep[] = ['catchesUp', 'joins', 'leaves', 'done'];

interface ReplacementGuideProps {
  /** If set, the guide appears only when this server is the old or the new one. */
  readonly server?: number;
}

/** A step-by-step guide to replacing a server (MC-14). */
export function ReplacementGuide({ server }: ReplacementGuideProps) {
  const replacement = useStore(useShallow(currentReplacement));
  const isOldServerDown = useStore(
    ({ servers }) => replacement !== null && servers[replacement.old]?.status === 'down',
  );
  if (replacement === null) return null;
  // `isDropped` means that no leader is working on the replacement anymore.
  const { old: oldServer, added: newServer, step, isDropped } = replacement;
  if (server !== undefined && server !== oldServer && server !== newServer) return null;
  const currentStep = STEPS.indexOf(step);
  return (
    <PanelSection title={labels.title(replacement)}>
      {/* Above the steps, so that no other button moves under the pointer when this one disappears. */}
      {isDropped && <ContinueButton {...replacement} />}
      <ol ref={scrollFormIntoView} className={styles.replacing}>
        <Step place="done">{labels.starts(replacement)}</Step>
        {STEPS.map((name, i) => (
          <Step key={name} place={i < currentStep ? 'done' : i === currentStep ? 'now' : 'later'}>
            {name === 'done' && isOldServerDown ? labels.isOff(replacement) : labels.steps[name](replacement)}
          </Step>
        ))}
      </ol>
      <PanelNote>{labels.pitfalls}</PanelNote>
      <ScenarioLink name="remove-before-add">{labels.removeFirst}</ScenarioLink>
      <ScenarioLink name="old-name-empty-disk">{labels.reuseId}</ScenarioLink>
    </PanelSection>
  );
}

const Step = ({ place, children }: { readonly place: 'done' | 'now' | 'later'; readonly children: string }) => (
  <li data-place={place} aria-current={place === 'now' ? 'step' : undefined}>
    {place === 'done' && <span className="visually-hidden">{labels.isDone}</span>}
    {children}
  </li>
);

/** Requests the remaining steps again, because a queued change is lost when the leader aborts it or steps down. */
function ContinueButton({ old: oldServer, added: newServer, step }: ServerReplacement) {
  const hasLeader = useStore((state) => leaderOf(state) !== undefined);
  const isLearner = useStore(({ servers }) => servers[oldServer]?.standing === 'learner');
  const { run, problem } = useCommand();
  const continueReplacement = async () => {
    // The new server gets the old one's status: 'demote' makes it a learner, and 'promote' a voter.
    if (step === 'catchesUp' && (await run(isLearner ? 'demote' : 'promote', { server: newServer })) !== '') return;
    await run('removeServer', { server: oldServer });
  };
  return (
    <div className={styles.resume}>
      <p>{hasLeader ? labels.dropped : labels.noLeader}</p>
      <Button unavailable={!hasLeader} onClick={() => void continueReplacement()}>
        {labels.resume}
      </Button>
      <RejectionMessage text={problem} />
    </div>
  );
}

/** A button that opens a scenario. Undo restores the previous run. */
const ScenarioLink = ({ name, children }: { readonly name: string; readonly children: string }) => (
  <LineButton className={styles.scenarioLink} onClick={() => void actions.openScenario(name, { playing: false })}>
    {children}
  </LineButton>
);
