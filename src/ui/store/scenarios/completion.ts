/** Which scenarios of the library the reader has seen to their end, on this device. */
import type { ScenarioResult } from '../../../formats/scenario/index.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import type { DeviceStorage } from '../storage/device-storage.ts';
import type { ScenarioState } from './state.ts';

interface Dependencies {
  readonly store: SliceStore<RunState & ScenarioState>;
  readonly storage: DeviceStorage;
}

const KEY = 'done';

export const loadCompletedScenarios = ({ store, storage }: Dependencies): void =>
  store.setState({ completedScenarios: storage.load(KEY, readNames) ?? [] });

/** `known`: what a text is when it is played, where it has been played. */
export function trackCompletion(
  { store, storage }: Dependencies,
  known: (text: string) => ScenarioResult | undefined,
): void {
  const { getState, setState, subscribe } = store;
  subscribe(({ scenario, events, branch, branches, run, completedScenarios }, before) => {
    if (
      events === before.events ||
      scenario === null ||
      scenario.name === '' ||
      completedScenarios.includes(scenario.name)
    )
      return;
    const performance = known(scenario.text);
    if (performance === undefined || events < performance.end.events) return;
    // Of another future the end is another one.
    const isIts = branch === branches[0]?.id && (run?.commands.length ?? 0) >= performance.run.commands.length;
    if (!isIts) return;
    setState({ completedScenarios: [...getState().completedScenarios, scenario.name] });
    storage.save(KEY, getState().completedScenarios);
  });
}

function readNames(value: unknown): readonly string[] | null {
  return Array.isArray(value) && value.every((name) => typeof name === 'string') ? value : null;
}
