/** Finds the scenario text that a figure is drawn from. It is the text that the page has after opening the same input. */
import { findLibraryScenario } from '#content/scenarios/index.ts';
import { scenarioOfLink } from '#formats/link/linked-scenario.ts';
import { notesToExport, panelsToStore, unchangedText } from '#formats/scenario/exported-story.ts';
import { readScenario, runScenario } from '#formats/scenario/index.ts';
import { allowsTurningPoints } from '#formats/scenario/panel-choices.ts';
import type { RunScenario, StoryState } from '#formats/scenario/story-on-branch.ts';
import type { ReplayInput } from '#grading/replay/input.ts';
import { playInput } from '#grading/replay/playback.ts';
import { shownHistory } from '#history/branches/branch.ts';
import { restoreBranches } from '#history/branches/restore.ts';
import { FIRST_BRANCH } from '#history/branches/types.ts';
import { endMoment, type History, worldAt } from '#history/index.ts';
import { clusterTitle } from '#narration/state/run-title.ts';
import { SIMULATOR_VERSION } from '#sim/index.ts';
import { exportScenario } from '#workers/simulation/queries/scenario-export.ts';
import { tellTurningStory } from '#workers/simulation/story-text/turning-story.ts';

export async function storyTextOf(input: ReplayInput): Promise<string> {
  if (input.kind === 'scenario') return input.embeddedText ?? input.text;
  const { run, sharedRun } = input;
  const restored =
    sharedRun?.branches &&
    restoreBranches({ ...run, simulatorVersion: SIMULATOR_VERSION }, sharedRun.branches, () => false)?.branches;
  const history = restored
    ? shownHistory(restored)
    : playInput({ ...input, end: input.recordedEnd ?? input.end }).history;
  const scenario = sharedRun ? await scenarioOfLink(sharedRun, async (name) => playLibraryScenario(name)) : null;
  const { list: branches = [], shownId: branch = FIRST_BRANCH } = sharedRun?.branches ?? {};
  const state: StoryState = { scenario, run, recordedEnd: endMoment(history), branches, branch };
  const title =
    scenario?.title ||
    mainTurningPoint(history, scenario) ||
    clusterTitle(worldAt(history, input.end ?? state.recordedEnd).nodes.length);
  return (
    unchangedText(state, title) ||
    exportScenario(
      history,
      {
        title,
        serverNames: scenario?.serverNames,
        figure: scenario?.figure,
        figureContent: scenario?.figureContent,
        notes: notesToExport(state),
        panels: panelsToStore(scenario),
      },
      restored?.list,
    )
  );
}

/** Returns '' unless the link has captions among its turning points, and so opens as slides under that title. */
function mainTurningPoint(history: History, scenario: RunScenario | null): string {
  if (!scenario?.panels?.hasTurningPoints || !allowsTurningPoints(scenario, endMoment(history))) return '';
  const { story: captions, serverNames } = scenario;
  return captions.length === 0 ? '' : tellTurningStory(history, { captions, marks: [], serverNames }).title;
}

function playLibraryScenario(name: string): RunScenario | null {
  const text = findLibraryScenario(name)?.text ?? '';
  const parsed = readScenario(text);
  if (!parsed.ok) return null;
  const { run, story, panels, serverNames, figure, figureContent } = runScenario(parsed.scenario);
  return {
    name,
    title: parsed.scenario.title,
    story,
    commands: run.commands,
    text,
    ...(panels && { panels }),
    ...(serverNames && { serverNames }),
    ...(figure && { figure }),
    ...(figureContent && { figureContent }),
  };
}
