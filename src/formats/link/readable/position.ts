/**
 * Formats and parses the `at` parameter of a readable link. `1.288.2` means 1.288 seconds, after two events at that
 * time.
 */
import { MAX_RUN_TIME, SECOND } from '../../../sim/util/time.ts';
import type { LinkPosition } from '../types.ts';

/** Uses three decimals if that is exact, and otherwise six. */
export function formatPosition({ at: time, eventsAtTime: eventCount }: LinkPosition): string {
  const fraction = String(time % SECOND).padStart(6, '0');
  return `${Math.floor(time / SECOND)}.${fraction.endsWith('000') ? fraction.slice(0, 3) : fraction}.${eventCount}`;
}

/** Omitted parts default to 0. Returns null if the text is not a valid position. */
export function parsePosition(text: string): LinkPosition | null {
  const [, seconds, fraction = '', eventCount = '0'] = /^(\d{1,8})(?:\.(\d{1,6})(?:\.(\d{1,7}))?)?s?$/.exec(text) ?? [];
  const time = Number(seconds) * SECOND + Number(fraction.padEnd(6, '0'));
  return seconds === undefined || time > MAX_RUN_TIME ? null : { at: time, eventsAtTime: Number(eventCount) };
}
