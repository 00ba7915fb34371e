import { useEffect, useLayoutEffect } from 'react';
import { afterFirstPaint } from '../../components/loading/first-paint.ts';
import { selectStepWithOpenQuestion } from '../../hooks/use-scenario-story.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { getCurrentStoryStepIndex, hasLeftScenario, type State, useStore } from '../../store/index.ts';
import { RunHeadline } from '../../views/headline/RunHeadline.tsx';
import { applyStoredPanelWidth } from '../../views/side-panel/panel-width.ts';
import { Transport } from '../../views/transport/Transport.tsx';
import { Welcome } from '../../views/welcome/Welcome.tsx';
import { PlaygroundFrame } from '../frame/PlaygroundFrame.tsx';

/** Loaded after the first paint, when there are no events to explain yet. */
const SidePanel = lazyComponent(
  async () => (await import('../../views/side-panel/SidePanel.tsx')).SidePanel,
  afterFirstPaint,
);

const ScenarioPicture = lazyComponent(
  async () => (await import('../../views/scenario/ScenarioPicture.tsx')).ScenarioPicture,
);

const selectShowsPicture = (state: State): boolean =>
  state.isPictureShown && getCurrentStoryStepIndex(state) >= 0 && !hasLeftScenario(state);

/** The Playground: the run with its headline, the side panel and all playback controls. */
export function RunLayout() {
  const isWelcomeOpen = useStore((state) => state.isWelcomeOpen);
  const showsPicture = useStore(selectShowsPicture);
  const isQuestionOpen = useStore(selectStepWithOpenQuestion) !== null;
  // The panel's column has its final width before the panel loads, so that the cluster doesn't move.
  useLayoutEffect(applyStoredPanelWidth, []);
  // The panel replaces the welcome as soon as the user selects a server.
  useEffect(() => void SidePanel.preload(), []);
  return (
    <PlaygroundFrame
      headline={<RunHeadline />}
      picture={showsPicture && <ScenarioPicture />}
      panelKind={isWelcomeOpen ? 'welcome' : 'tabs'}
      panel={isWelcomeOpen ? <Welcome /> : <SidePanel />}
      transport={<Transport />}
      data-undecided={isQuestionOpen || undefined}
    />
  );
}
