/** The only hint of the page: some seconds after the first leader, once, until anything was clicked. */
import type { Player } from '../playback/player.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import type { DeviceStorage } from '../storage/device-storage.ts';
import type { CommentaryState } from './state.ts';

export interface HintActions {
  dismissHint(): void;
}

const KEY = 'hintSeen';
/** Wall milliseconds of play. */
const AFTER = 8000;

interface Dependencies {
  readonly store: SliceStore<RunState & CommentaryState>;
  readonly storage: DeviceStorage;
  readonly player: Pick<Player, 'onTick'>;
}

export function createHint({ store, storage, player }: Dependencies): HintActions {
  const { getState, setState } = store;
  /** Null until it is looked up. */
  let gone: boolean | null = null;
  let from: number | null = null;
  const isGone = () => (gone ??= storage.load(KEY, (value) => (typeof value === 'boolean' ? value : null)) === true);

  player.onTick((wall) => {
    const { hint, scenario, servers } = getState();
    // A scenario says itself what to look at.
    if (isGone() || hint !== 'none' || scenario !== null) return;
    from ??= wall;
    const led = servers.some((server) => server?.role === 'leader' && server.status === 'up');
    if (led && wall - from >= AFTER) setState({ hint: 'crashLeader' });
  });

  return {
    dismissHint() {
      if (isGone()) return;
      gone = true;
      storage.save(KEY, true);
      setState({ hint: 'none' });
    },
  };
}
