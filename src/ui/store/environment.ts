/** All that the store takes from the browser, in one place, so that tests bring their own. */
import type { WorkerLike } from '../../workers/rpc/port.ts';

export interface StorageLike {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
}

export interface StoreEnvironment {
  startWorker(): WorkerLike;
  /** Throws where storage is forbidden, as the browser does. */
  storage(): StorageLike;
  /** Calls back before the next picture; wall milliseconds. */
  onAnimationFrame(callback: (wall: number) => void): void;
  /** Calls back after so many wall milliseconds; the answer cancels it. */
  after(milliseconds: number, callback: () => void): () => void;
  /** Wall milliseconds since some moment. */
  wall(): number;
  hidden(): boolean;
  onVisibilityChange(callback: () => void): void;
  onLeave(callback: () => void): void;
  prefersReducedMotion(): boolean;
  /** 32 bits unsigned, different each time. */
  randomSeed(): number;
  /** The part of the address after `#`, without it. */
  getHash(): string;
  /** Somebody has put another text there while the page is open, or went back or forward to one. */
  onHashChange(callback: () => void): void;
  /** Puts another text there, in the place of the present entry or as one more. Where that is forbidden nothing happens. */
  setHash(hash: string, entry: 'replace' | 'push'): void;
  /** The whole address without the part from `#` on, and without what asks for a part of the page. */
  getPageUrl(): string;
  /** The whole address as it stands there. */
  getFullUrl(): string;
  /** Where others find the page, as whoever built it has said; '' where nobody has. */
  getDefaultBaseUrl(): string;
  /** Shown within somebody else's page. */
  embedded(): boolean;
  /** False where the browser refuses. */
  copy(text: string): Promise<boolean>;
}
