/** The first-visit hint, which suggests crashing the leader. Once dismissed, it never appears again. */
import type { Player } from '../playback/player.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import type { DeviceStorage } from '../storage/device-storage.ts';
import type { WelcomeState } from '../welcome/state.ts';
import type { CommentaryState } from './state.ts';

const STORAGE_KEY = 'hintSeen';
/** The real time from the start of playback until the hint can appear. */
const DELAY_MS = 8000;

interface Dependencies {
  readonly store: SliceStore<RunState & CommentaryState & WelcomeState>;
  readonly storage: DeviceStorage;
  readonly player: Pick<Player, 'onTick'>;
}

export type FirstVisitHintActions = ReturnType<typeof createFirstVisitHint>;

export function createFirstVisitHint({ store, storage, player }: Dependencies) {
  const { getState, setState } = store;
  /** Null until it has been read from storage. */
  let dismissed: boolean | null = null;
  let startedAt: number | null = null;
  const isDismissed = () =>
    (dismissed ??= storage.load(STORAGE_KEY, (value) => (typeof value === 'boolean' ? value : null)) === true);

  player.onTick((realTime) => {
    const { firstVisitHint, scenario, servers, isWelcomeOpen } = getState();
    // A scenario and the welcome panel have their own text to guide the user.
    if (isDismissed() || firstVisitHint !== 'none' || scenario !== null || isWelcomeOpen) return;
    startedAt ??= realTime;
    const hasLeader = servers.some((server) => server?.role === 'leader' && server.status === 'up');
    if (hasLeader && realTime - startedAt >= DELAY_MS) setState({ firstVisitHint: 'crashLeader' });
  });

  return {
    dismissFirstVisitHint(): void {
      if (isDismissed()) return;
      dismissed = true;
      storage.save(STORAGE_KEY, true);
      setState({ firstVisitHint: 'none' });
    },
  };
}
