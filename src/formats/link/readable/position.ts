/** A moment in a readable link: seconds, and after how many events of that very instant; `1.288.2`. */
import { MAX_RUN_TIME, SECOND } from '../../../sim/util/time.ts';
import type { LinkPosition } from '../types.ts';

/** Milliseconds where those are enough, else microseconds. */
export function formatPosition({ at, taken }: LinkPosition): string {
  const fraction = String(at % SECOND).padStart(6, '0');
  return `${Math.floor(at / SECOND)}.${fraction.endsWith('000') ? fraction.slice(0, 3) : fraction}.${taken}`;
}

/** What is left out is 0; null for what is no place. */
export function parsePosition(text: string): LinkPosition | null {
  const [, seconds, fraction = '', taken = '0'] = /^(\d{1,8})(?:\.(\d{1,6})(?:\.(\d{1,7}))?)?s?$/.exec(text) ?? [];
  const at = Number(seconds) * SECOND + Number(fraction.padEnd(6, '0'));
  return seconds === undefined || at > MAX_RUN_TIME ? null : { at, taken: Number(taken) };
}
