/**
 * Keeps the first run from advancing until the page shows it. React can spread a render over several tasks only if the
 * state doesn't change in the meantime.
 */
import { beforeNextDrawing } from '../kit/animation-loop.ts';

const holders = new Set<'page' | 'cluster'>();
let heldCallbacks: FrameRequestCallback[] = [];

/** `holder` is the part of the screen that isn't rendered yet. */
export function holdPlayback(holder: 'page' | 'cluster'): void {
  holders.add(holder);
}

export function releasePlayback(holder: 'page' | 'cluster'): void {
  holders.delete(holder);
  const callbacks = heldCallbacks;
  heldCallbacks = [];
  for (const callback of callbacks) requestPlaybackFrame(callback);
}

export const isPlaybackHeld = (): boolean => holders.size > 0;

export function requestPlaybackFrame(callback: FrameRequestCallback): void {
  if (isPlaybackHeld()) heldCallbacks.push(callback);
  else beforeNextDrawing(callback);
}
