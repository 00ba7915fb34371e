/**
 * Drops repetitions of a log message. A server repeats some complaints many times a second, and a few of them are
 * enough to show that the problem continues.
 */

const REPEAT_INTERVAL_MS = 30_000;

export class RepeatFilter {
  readonly #lastTimes = new Map<string, number | null>();

  /** Returns whether the complaint is new, or was last accepted long ago. */
  accepts(complaint: string, time: number | null): boolean {
    const lastTime = this.#lastTimes.get(complaint);
    if (lastTime !== undefined && (time ?? 0) - (lastTime ?? Infinity) < REPEAT_INTERVAL_MS) return false;
    this.#lastTimes.set(complaint, time);
    return true;
  }

  /** Makes every complaint new again. */
  clear(): void {
    if (this.#lastTimes.size > 0) this.#lastTimes.clear();
  }
}
