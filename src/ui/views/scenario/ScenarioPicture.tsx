import { useMemo } from 'react';
import { slidesOfStory } from '../../../content/lessons/scenario-slides.ts';
import { defaultViewFor } from '../../../formats/scenario/file/recorder.ts';
import { InteractivePicture } from '../../components/picture/InteractivePicture.tsx';
import { selectStepWithOpenQuestion, useScenarioStory } from '../../hooks/use-scenario-story.ts';
import { useScene } from '../../hooks/use-scene.ts';
import { useStoreFields } from '../../hooks/use-store-fields.ts';
import { useStore } from '../../store/index.ts';

const LOGS_VIEW_SETTING = /"shows"\s*:\s*"logs"/i;
const RUN_START = { events: 0, now: 0 };

/** Draws the scenario's current step as its slide would. `focus` says which views, servers and messages to show. */
export function ScenarioPicture() {
  const { steps, stepIndex } = useScenarioStory();
  const { scenario, run } = useStoreFields('scenario', 'run');
  const query = useMemo(() => {
    if (scenario === null || run === null || stepIndex < 0) return null;
    // `shows` is the scenario's main view. The store has only the file's unparsed text, so search that for the setting.
    // The text is '' for a run that the user has annotated, which has no file.
    const shows =
      scenario.text === '' ? defaultViewFor(run) : LOGS_VIEW_SETTING.test(scenario.text) ? 'logs' : 'timeline';
    const { focus } = slidesOfStory(steps, run, { title: scenario.title, shows })[stepIndex]!;
    return { focus, showEventsSince: steps[stepIndex - 1]?.moment ?? RUN_START };
  }, [scenario, run, steps, stepIndex]);
  const isQuestionOpen = useStore(selectStepWithOpenQuestion) !== null;
  return <InteractivePicture {...useScene(query)} hidesAnswerSpoilers={isQuestionOpen} />;
}
