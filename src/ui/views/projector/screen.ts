/** The screen in front of a class: full, awake, without a pointer that rests, and not left by accident. */
import { useEffect, useState } from 'react';

interface Locking {
  lock?(keys: readonly string[]): Promise<void>;
  unlock?(): void;
}

/** Milliseconds in which a window that opens may take the screen away. */
const OPENING = 3000;
let opensUntil = 0;

/** A second window is about to open: browsers end the full screen for it, and nobody has asked to leave. */
export function expectSecondWindow(): void {
  opensUntil = performance.now() + OPENING;
}

/**
 * Fills the screen where the browser allows it; else the window is the presentation. The browser's own Esc ends it without
 * telling the page which key it was, so `onEnd` is asked what that leaves. Taken away by another window, it comes back
 * with the next key or click: browsers want one.
 */
export function useFullScreen(onEnd: () => void): void {
  useEffect(() => {
    const { keyboard } = navigator as Navigator & { readonly keyboard?: Locking };
    const page = document.documentElement;
    let ours = false;
    let taken = false;
    const fill = () =>
      page
        .requestFullscreen({ navigationUI: 'hide' })
        // Then Esc is the page's own: it closes what lies on top first.
        .then(() => keyboard?.lock?.(['Escape']))
        .catch(() => undefined);
    const changed = () => {
      if (document.fullscreenElement === page) ours = true;
      else if (ours) {
        ours = false;
        taken = performance.now() < opensUntil;
        if (!taken) onEnd();
      }
    };
    const again = () => {
      if (!taken) return;
      taken = false;
      void fill();
    };
    document.addEventListener('fullscreenchange', changed);
    window.addEventListener('keydown', again);
    window.addEventListener('pointerdown', again);
    if (document.fullscreenElement === null && document.fullscreenEnabled) void fill();
    return () => {
      document.removeEventListener('fullscreenchange', changed);
      window.removeEventListener('keydown', again);
      window.removeEventListener('pointerdown', again);
      keyboard?.unlock?.();
      if (document.fullscreenElement === page) void document.exitFullscreen().catch(() => undefined);
    };
  }, [onEnd]);
}

/** Keeps the screen awake where the browser can; it lets go whenever the page is hidden, and is asked again. */
export function useWakeLock(): void {
  useEffect(() => {
    let lock: WakeLockSentinel | null = null;
    let over = false;
    const ask = async () => {
      if (document.hidden || !('wakeLock' in navigator)) return;
      try {
        const given = await navigator.wakeLock.request('screen');
        if (over) void given.release();
        else lock = given;
      } catch {
        // Not served securely, or the battery is low: the screen goes dark as it would anyway.
      }
    };
    void ask();
    document.addEventListener('visibilitychange', ask);
    return () => {
      over = true;
      document.removeEventListener('visibilitychange', ask);
      void lock?.release();
    };
  }, []);
}

/** Milliseconds for which the pointer is seen after it has moved. */
const SEEN = 2500;

/** True while the pointer rests: nobody sees it then. */
export function useIdlePointer(): boolean {
  const [idle, setIdle] = useState(true);
  useEffect(() => {
    let timer = 0;
    const moved = () => {
      setIdle(false);
      clearTimeout(timer);
      timer = window.setTimeout(() => setIdle(true), SEEN);
    };
    // A finger touches without having moved.
    const signs = ['pointermove', 'pointerdown', 'focusin'];
    for (const sign of signs) window.addEventListener(sign, moved, { passive: true });
    return () => {
      clearTimeout(timer);
      for (const sign of signs) window.removeEventListener(sign, moved);
    };
  }, []);
  return idle;
}

/**
 * In front of a class nothing leaves by accident: closing and reloading ask first, and Back (of a mouse, a clicker, a
 * swipe) leads nowhere. What it would have opened is not opened: it is gone forward again before anybody hears of it.
 */
export function useLeaveGuard(): void {
  useEffect(() => {
    const ask = (event: Event) => event.preventDefault();
    const goForward = (event: Event) => {
      event.stopImmediatePropagation();
      window.history.forward();
    };
    window.addEventListener('beforeunload', ask);
    window.addEventListener('hashchange', goForward, { capture: true });
    return () => {
      window.removeEventListener('beforeunload', ask);
      window.removeEventListener('hashchange', goForward, { capture: true });
    };
  }, []);
}
