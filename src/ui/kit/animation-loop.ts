/**
 * The page's single animation loop. Anything that moves on every frame registers a callback here. Callbacks may only
 * move or hide elements and change SVG dash patterns, and must not read layout. The loop stops when every callback
 * returns false.
 */
type FrameCallback = (now: DOMHighResTimeStamp) => boolean;

const callbacks = new Set<FrameCallback>();
let beforeDrawCallbacks: ((now: DOMHighResTimeStamp) => void)[] = [];
/** 0 while no frame is requested. */
let frameRequestId = 0;

/** Calls `callback` on each frame until the returned function is called. `callback` returns true to request another frame. */
export function onAnimationFrame(callback: FrameCallback): () => void {
  callbacks.add(callback);
  wakeAnimationLoop();
  return () => void callbacks.delete(callback);
}

/** Calls back once, in the next frame and before every registered callback, so that all of them draw the same moment. */
export function beforeNextDrawing(prepare: (now: DOMHighResTimeStamp) => void): void {
  beforeDrawCallbacks.push(prepare);
  frameRequestId ||= requestAnimationFrame(tick);
}

/** Restarts the loop after a change, such as a new simulation frame or the start of playback. */
export function wakeAnimationLoop(): void {
  if (frameRequestId === 0 && callbacks.size > 0) frameRequestId = requestAnimationFrame(tick);
}

function tick(now: DOMHighResTimeStamp): void {
  frameRequestId = 0;
  const dueCallbacks = beforeDrawCallbacks;
  beforeDrawCallbacks = [];
  for (const prepare of dueCallbacks) prepare(now);
  let needsNextFrame = false;
  for (const callback of callbacks) needsNextFrame = callback(now) || needsNextFrame;
  if (needsNextFrame) wakeAnimationLoop();
}
