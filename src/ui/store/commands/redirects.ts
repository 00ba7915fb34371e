/** Shows a notice when the server that the user chose for a write or read redirects the client. */
import type { ClientOperationState } from '../../../workers/simulation/frame/types.ts';
import type { LifecycleState } from '../lifecycle/state.ts';
import type { Notices } from '../notices/notices.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import { storeText } from '../text.ts';

/** `operations` must be from right after the command, so that the last one is the operation to watch. */
export function reportRedirect(
  store: SliceStore<RunState & LifecycleState>,
  notices: Notices,
  operations: readonly ClientOperationState[],
): void {
  const sent = operations.at(-1);
  if (!sent) return;
  const { request, target: originalTarget } = sent;
  let seen = false;
  const unsubscribe = store.subscribe(({ clients, runsOpened }, before) => {
    const current =
      runsOpened === before.runsOpened ? clients.find((operation) => operation.request === request) : undefined;
    // During playback the operation reaches the state a little later. If it disappears after that, it was undone.
    if (!current && !seen && runsOpened === before.runsOpened) return;
    seen = true;
    if (current?.outcome === 'pending' && current.target === originalTarget) return;
    unsubscribe();
    // A retry after a timeout is not a redirect, because the first server may have accepted the request.
    if (!current || current.target === originalTarget || current.state === 'repeats') return;
    notices.show('info', storeText.redirected(originalTarget, current.target, current.way ? 'read' : 'write'));
  });
}
