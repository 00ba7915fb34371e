import { onTestFinished } from 'vitest';
import { type State, useStore } from '../store/index.ts';
import { sampleState } from './scene.ts';

const originalState: State = { ...useStore.getInitialState() };

/**
 * Puts `sampleState`, with the given overrides, into the store until the test ends. This also changes the store's
 * initial state, because that is what rendering to a string reads.
 */
export function loadSampleState(changes: Partial<State> = {}): void {
  setState({ ...sampleState, ...changes });
  // Restore the state, because test files share the store module.
  onTestFinished(() => setState(originalState));
}

function setState(state: State): void {
  Object.assign(useStore.getInitialState(), state);
  useStore.setState(state);
}
