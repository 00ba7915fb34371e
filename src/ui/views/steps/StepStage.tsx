import { type ReactNode, useMemo } from 'react';
import type { Scene } from '../../../workers/simulation/scene/types.ts';
import { crashOrRestart, cutOrHeal } from '../../components/commands/tools.ts';
import type { PictureTarget } from '../../components/picture/types.ts';
import { sceneForView } from '../../components/picture/view-scene.ts';
import { ActionMenu } from '../../components/selection-actions/ActionMenu.tsx';
import { Stage, type StageControls } from '../../components/stage/Stage.tsx';
import { selectHasStoryToRead } from '../../hooks/use-scenario-story.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { deepEqual } from '../../store/deep-equal.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { deliver } from './cards.ts';
import { StepLogs } from './logs/StepLogs.tsx';
import { shownClients } from './shown-clients.ts';
import { withStatusLabels } from './status-labels.ts';
import { stepsText } from './text.ts';
import { hasCard, useCards } from './use-cards.ts';
import { type ServerChoice, useServerChoice } from './use-server-choice.ts';
import type { AnimatedStepView } from './use-step-view.ts';
import type { VoterChoice } from './use-voter-choice.ts';

const StepFigure = lazyComponent(async () => (await import('./StepFigure.tsx')).StepFigure);

interface Props {
  readonly view: AnimatedStepView;
  readonly choice: VoterChoice | null;
  readonly onChooseVoters: (candidate: number) => void;
  /** Set if there is room for only this view. */
  readonly onlyView: 'cluster' | 'logs' | undefined;
  /** Whether the figure is in place of the cluster, except while the user chooses servers there. */
  readonly showsFigure?: boolean;
}

/** The picture of Step by step, and what selecting a part of it does. */
export function StepStage({ view, choice, onChooseVoters, onlyView, showsFigure }: Props): ReactNode {
  const { finalScene, skipAnimation } = view;
  const selection = useStore((state) => state.selection);
  const serverChoice = useServerChoice(choice);
  const { cardFor, onCardChange, menu } = useCards(finalScene, onChooseVoters);
  const controls = useMemo((): StageControls => {
    if (serverChoice) return controlsWhileChoosing(serverChoice);
    const isInScene = (target: PictureTarget): boolean => finalScene !== undefined && hasCard(finalScene, target);
    return {
      hasCard: isInScene,
      quickActionFor: (target) =>
        target.kind === 'message' && isInScene(target)
          ? { verb: stepsText.deliver, run: () => deliver(target.message) }
          : null,
      // A highlight that outlasted the card would hide what happened to the link.
      isMarked: (target) => target.kind !== 'link' && deepEqual(target, selection),
      onDoubleClick: crashOrRestart,
      onCloseCard: () => onCardChange(null),
      onOpenCard(target) {
        skipAnimation();
        onCardChange(target);
        if (target.kind !== 'entry') actions.selectWithoutSwitchingTab(target);
      },
    };
  }, [finalScene, skipAnimation, serverChoice, selection, onCardChange]);
  const notes = serverChoice?.notes;
  const hidesLeftovers = useStore(selectHidesLeftovers);
  const scene = useMemo(
    () =>
      view.scene &&
      adaptScene(
        hidesLeftovers ? withoutLeftovers(view.scene) : { ...view.scene, waitingClients: shownClients(view.scene) },
        notes,
        onlyView,
      ),
    [view.scene, hidesLeftovers, notes, onlyView],
  );
  return (
    <Stage
      label={stepsText.stage}
      scene={scene}
      controls={controls}
      cardFor={cardFor}
      isAnimating={!view.isSettled && !choice}
      travelMs={view.travelMs}
      LogsView={StepLogs}
      picture={
        showsFigure &&
        !serverChoice && (
          <StepFigure
            missingName="The figure"
            scene={finalScene && (hidesLeftovers ? withoutLeftovers(finalScene) : finalScene)}
          />
        )
      }
    >
      {menu && <ActionMenu {...menu} />}
    </Stage>
  );
}

const controlsWhileChoosing = (choice: ServerChoice): StageControls => ({
  hasCard: () => false,
  quickActionFor: (target) =>
    target.kind === 'server'
      ? choice.toggleFor(target.server)
      : target.kind === 'link' && choice.includesLinks
        ? { verb: stepsText.cutOrHeal, run: () => cutOrHeal(target.from, target.to) }
        : null,
  isMarked: (target) => target.kind === 'server' && choice.chosen.includes(target.server),
  onOpenCard: () => {},
});

/** The library's scripts leave many messages and requests behind that their stories never mention. */
const selectHidesLeftovers = (state: State): boolean =>
  selectHasStoryToRead(state) &&
  state.scenario!.name !== '' &&
  state.isManualClock &&
  !state.run?.commands.some(({ name }) => name === 'step');

const withoutLeftovers = (scene: Scene): Scene => ({
  ...scene,
  messages: scene.messages.filter(({ onBoard }) => onBoard !== 'delayed'),
  waitingClients: [],
});

/** `notes` replaces the text next to some servers. */
function adaptScene(source: Scene, notes: Scene['serverNotes'], onlyView: Props['onlyView']): Scene {
  const labeled = withStatusLabels(source);
  const scene = { ...labeled, serverNotes: { ...labeled.serverNotes, ...notes } };
  if (onlyView === undefined) return scene;
  const part = sceneForView(scene, onlyView);
  return { ...part, focus: { ...part.focus, views: [onlyView] } };
}
