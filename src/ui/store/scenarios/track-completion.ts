/** Marks a library scenario as completed when it has been read or played to the end. The home page doesn't load this. */
import type { ScenarioResult } from '../../../formats/scenario/index.ts';
import { COMPLETED_SCENARIOS_KEY, type CompletionDependencies } from './completion.ts';

type State = ReturnType<CompletionDependencies['store']['getState']>;

/** `getResult` returns the cached result of simulating a scenario's text, if there is one. */
export function trackCompletion(
  { store, storage }: CompletionDependencies,
  getResult: (text: string) => ScenarioResult | undefined,
): void {
  const { getState, setState, subscribe } = store;
  /** Returns the name of the scenario whose end has just been reached, if any. */
  function findCompleted(state: State, previousState: State): string | undefined {
    const { scenario, eventCount, branch, branches, run, lesson } = state;
    if (lesson?.reader)
      return lesson.position.step === lesson.lesson.steps.length - 1 ? lesson.reader.source.scenario.name : undefined;
    const result = eventCount !== previousState.eventCount && scenario && getResult(scenario.text);
    if (!result || eventCount < result.end.events) return undefined;
    // The end counts only on the first branch, and only if that still has as many commands as the scenario.
    const isOnScenarioBranch = branch === branches[0]?.id && (run?.commands.length ?? 0) >= result.run.commands.length;
    return isOnScenarioBranch ? scenario.name : undefined;
  }
  subscribe((state, previousState) => {
    // A scenario from a file or a link has no name.
    const name = findCompleted(state, previousState);
    if (!name || getState().completedScenarios.includes(name)) return;
    setState({ completedScenarios: [...getState().completedScenarios, name] });
    storage.save(COMPLETED_SCENARIOS_KEY, getState().completedScenarios);
  });
}
