import { onTestFinished } from 'vitest';
import { type State, useStore } from '../store/index.ts';
import { scene } from './scene.ts';

const untouched: State = { ...useStore.getInitialState() };

/**
 * Puts the scene, with the given differences, into the store for as long as the test runs. Rendering to a string reads
 * a store's initial state, whatever was set since: so that is changed too.
 */
export function showScene(changes: Partial<State> = {}): void {
  put({ ...scene, ...changes });
  // Test files share their modules, and with them the store.
  onTestFinished(() => put(untouched));
}

function put(state: State): void {
  Object.assign(useStore.getInitialState(), state);
  useStore.setState(state);
}
