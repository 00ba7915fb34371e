/** The only hint of the page (design §10): some seconds after the first leader, once, until anything was clicked. */
import type { Parts } from '../parts.ts';

export interface Hint {
  tick(wall: number): void;
  dismiss(): void;
}

const KEY = 'hintSeen';
/** Wall milliseconds of play. */
const AFTER = 8000;

export function createHint(parts: Parts): Hint {
  const { getState, setState } = parts.store;
  /** Null until it is looked up. */
  let gone: boolean | null = null;
  let from: number | null = null;
  const isGone = () =>
    (gone ??= parts.storage.load(KEY, (value) => (typeof value === 'boolean' ? value : null)) === true);
  return {
    tick(wall) {
      const { hint, scenario, servers } = getState();
      // A scenario says itself what to look at.
      if (isGone() || hint !== 'none' || scenario !== null) return;
      from ??= wall;
      const led = servers.some((server) => server?.role === 'leader' && server.status === 'up');
      if (led && wall - from >= AFTER) setState({ hint: 'crashLeader' });
    },
    dismiss() {
      if (isGone()) return;
      gone = true;
      parts.storage.save(KEY, true);
      setState({ hint: 'none' });
    },
  };
}
