/**
 * The page's single animation loop. Anything that moves on every frame registers a callback here. Callbacks may write
 * only `transform` or a timer ring's dash offset, and must not read layout. The loop stops when every callback returns
 * false.
 */
type FrameCallback = (now: DOMHighResTimeStamp) => boolean;

const callbacks = new Set<FrameCallback>();
let frameRequestId = 0;

/**
 * Registers a callback, starting with the next frame. The callback returns true while it needs more frames. Returns a
 * function that unregisters it.
 */
export function onAnimationFrame(callback: FrameCallback): () => void {
  callbacks.add(callback);
  wakeAnimationLoop();
  return () => void callbacks.delete(callback);
}

/** Restarts the loop after a change, such as a new simulation frame or the start of playback. */
export function wakeAnimationLoop(): void {
  if (frameRequestId === 0 && callbacks.size > 0) frameRequestId = requestAnimationFrame(tick);
}

function tick(now: DOMHighResTimeStamp): void {
  frameRequestId = 0;
  let needsNextFrame = false;
  for (const callback of callbacks) needsNextFrame = callback(now) || needsNextFrame;
  if (needsNextFrame) wakeAnimationLoop();
}
