import { useMemo } from 'react';
import { slidesOfStory } from '../../../content/lessons/scenario-slides.ts';
import { defaultViewFor } from '../../../formats/scenario/file/recorder.ts';
import { InteractivePicture } from '../../components/picture/InteractivePicture.tsx';
import { selectStepWithOpenQuestion, useScenarioStory } from '../../hooks/use-scenario-story.ts';
import { useScene } from '../../hooks/use-scene.ts';
import { useStoreFields } from '../../hooks/use-store-fields.ts';
import { useStore } from '../../store/index.ts';

const SHOWS_LOGS = /"shows"\s*:\s*"logs"/i;
const RUN_START = { events: 0, now: 0 };

/** Draws the scenario's current step as its slide would. `focus` says which views, servers and messages to show. */
export function ScenarioPicture() {
  const { steps, stepIndex } = useScenarioStory();
  const { scenario, run } = useStoreFields('scenario', 'run');
  const query = useMemo(() => {
    if (scenario === null || run === null || stepIndex < 0) return null;
    // The open scenario keeps only the text of its file. A run with the user's own notes has no file.
    const shows = scenario.text === '' ? defaultViewFor(run) : SHOWS_LOGS.test(scenario.text) ? 'logs' : 'timeline';
    const { focus } = slidesOfStory(steps, run, { title: scenario.title, shows })[stepIndex]!;
    return { focus, showEventsSince: steps[stepIndex - 1]?.moment ?? RUN_START };
  }, [scenario, run, steps, stepIndex]);
  const isQuestionOpen = useStore(selectStepWithOpenQuestion) !== null;
  return <InteractivePicture {...useScene(query)} hidesAnswerSpoilers={isQuestionOpen} />;
}
