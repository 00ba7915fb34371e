import { onTestFinished } from 'vitest';
import { type State, useStore } from '../store/index.ts';
import { scene } from './scene.ts';

const originalState: State = { ...useStore.getInitialState() };

/**
 * Puts the scene, with the given overrides, into the store until the test ends. This also changes the store's initial
 * state, because that is what rendering to a string reads.
 */
export function showScene(changes: Partial<State> = {}): void {
  setState({ ...scene, ...changes });
  // Restore the state, because test files share the store module.
  onTestFinished(() => setState(originalState));
}

function setState(state: State): void {
  Object.assign(useStore.getInitialState(), state);
  useStore.setState(state);
}
