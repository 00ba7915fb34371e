import type { Actions } from '../app-store.ts';

/** Opens a library scenario at its start, without the reader. */
export async function openInPlayground(actions: Actions, name: string): Promise<void> {
  await actions.openScenario(name);
  await actions.closeReader('run');
}
