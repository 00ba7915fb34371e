/** Which scenarios of the library the reader has seen to their end, on this device. */
import type { ScenarioResult } from '../../../formats/scenario/index.ts';
import type { Parts } from '../parts.ts';

const KEY = 'done';

export const loadCompletedScenarios = ({ store, storage }: Pick<Parts, 'store' | 'storage'>): void =>
  store.setState({ done: storage.load(KEY, readNames) ?? [] });

/** `known`: what a text is when it is played, where it has been played. */
export function trackCompletion(parts: Parts, known: (text: string) => ScenarioResult | undefined): void {
  const { getState, setState, subscribe } = parts.store;
  subscribe(({ scenario, events, branch, branches, run, done }, before) => {
    if (events === before.events || scenario === null || scenario.name === '' || done.includes(scenario.name)) return;
    const performance = known(scenario.text);
    if (performance === undefined || events < performance.end.events) return;
    // Of another future the end is another one.
    const isIts = branch === branches[0]?.id && (run?.commands.length ?? 0) >= performance.run.commands.length;
    if (!isIts) return;
    setState({ done: [...getState().done, scenario.name] });
    parts.storage.save(KEY, getState().done);
  });
}

function readNames(value: unknown): readonly string[] | null {
  return Array.isArray(value) && value.every((name) => typeof name === 'string') ? value : null;
}
