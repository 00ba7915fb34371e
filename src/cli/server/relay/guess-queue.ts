/**
 * Slows down the guessing of the instructor key or of a poll's join code. After many wrong guesses from one address,
 * its attempts wait in line. They are never denied, because a whole lecture hall can share that address.
 */

/** An address can make this many wrong guesses without waiting, and then one in each interval. */
export const FREE_GUESSES = 50;
const GUESS_INTERVAL_MS = 200;

/** Checks a guess, and returns whether it was right. */
type Attempt = () => boolean;

export class GuessQueue {
  readonly #queues = new Map<string, { wrongGuesses: number; readonly attempts: Set<Attempt> }>();
  readonly #timer = setInterval(() => {
    for (const [address, queue] of this.#queues) {
      queue.wrongGuesses--;
      this.#runAllowedAttempts(address);
    }
  }, GUESS_INTERVAL_MS).unref();

  /** Returns a function that cancels the attempt. */
  add(address: string, attempt: Attempt): () => void {
    const queue = this.#queues.get(address) ?? { wrongGuesses: 0, attempts: new Set() };
    this.#queues.set(address, queue);
    queue.attempts.add(attempt);
    this.#runAllowedAttempts(address);
    return () => queue.attempts.delete(attempt);
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #runAllowedAttempts(address: string): void {
    const queue = this.#queues.get(address)!;
    for (const attempt of queue.attempts) {
      if (queue.wrongGuesses >= FREE_GUESSES) return;
      queue.attempts.delete(attempt);
      if (!attempt()) queue.wrongGuesses++;
    }
    if (queue.wrongGuesses === 0) this.#queues.delete(address);
  }
}
