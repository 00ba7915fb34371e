/** Tells where a write or a read by hand goes when the chosen server does not take it. */
import type { ClientOperationState } from '../../../workers/simulation/frame/types.ts';
import type { LifecycleState } from '../lifecycle/state.ts';
import type { Notices } from '../notices/notices.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import { storeText } from '../text.ts';

/** `operations`: as they are right after it was sent, so it is the newest. */
export function reportRedirect(
  store: SliceStore<RunState & LifecycleState>,
  notices: Notices,
  operations: readonly ClientOperationState[],
): void {
  const sent = operations.at(-1);
  if (!sent) return;
  const { request, target: asked } = sent;
  let seen = false;
  const stop = store.subscribe(({ clients, runsOpened }, before) => {
    const now =
      runsOpened === before.runsOpened ? clients.find((operation) => operation.request === request) : undefined;
    // While the run plays the page hears of it a little later; when it is gone again it was undone.
    if (!now && !seen && runsOpened === before.runsOpened) return;
    seen = true;
    if (now?.outcome === 'pending' && now.target === asked) return;
    stop();
    // One that is sent again after a silence may well have been taken.
    if (!now || now.target === asked || now.state === 'repeats') return;
    notices.show('info', storeText.redirected(asked, now.target, now.way ? 'read' : 'write'));
  });
}
