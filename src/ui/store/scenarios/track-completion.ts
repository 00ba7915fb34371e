/** Marks a library scenario as completed when it has played to the end. The home page doesn't load this. */
import type { ScenarioResult } from '../../../formats/scenario/index.ts';
import { COMPLETED_SCENARIOS_KEY, type CompletionDependencies } from './completion.ts';

/** The name of a scenario that comes from a file or a link instead of the library. */
const NO_LIBRARY_NAME = '';

/**
 * `getResult` returns the cached result of simulating a scenario's text, if there is one. Returns the function that
 * marks a scenario, for the reader.
 */
export function trackCompletion(
  { store, storage }: CompletionDependencies,
  getResult: (text: string) => ScenarioResult | undefined,
): (name: string) => void {
  const { getState, setState, subscribe } = store;
  function markCompleted(name: string): void {
    if (name === NO_LIBRARY_NAME || getState().completedScenarios.includes(name)) return;
    setState({ completedScenarios: [...getState().completedScenarios, name] });
    storage.save(COMPLETED_SCENARIOS_KEY, getState().completedScenarios);
  }
  subscribe(({ scenario, eventCount, branch, branches, run }, previousState) => {
    if (eventCount === previousState.eventCount || scenario === null) return;
    const result = getResult(scenario.text);
    if (result === undefined || eventCount < result.end.events) return;
    // The end counts only on the first branch, and only if that still has as many commands as the scenario.
    if (branch === branches[0]?.id && (run?.commands.length ?? 0) >= result.run.commands.length)
      markCompleted(scenario.name);
  });
  return markCompleted;
}
