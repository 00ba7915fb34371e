/** Reads the timestamps that loggers print, as milliseconds since 1970. A time without a zone counts as UTC. */

const CLOCK = String.raw`(\d\d):(\d\d):(\d\d)(?:[.,](\d{1,9}))?`;
/** RFC 3339 and its relatives, such as `2024/01/02 03:04:05` from Go and `2024-01-02 03:04:05,123` from Python. */
const WITH_YEAR = new RegExp(
  String.raw`(\d{4})[-/](\d\d)[-/](\d\d)[T _]${CLOCK}(?: ?([+-])([01]\d)(?::?([0-5]\d))?(?!\d))?`,
);
const MONTHS: readonly string[] = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
/** `Jan  2 03:04:05` from journald and syslog, `I0102 03:04:05.123456` from klog, or only the time of day. */
const WITHOUT_YEAR = new RegExp(
  String.raw`(?:\b(${MONTHS.join('|')}) {1,2}(\d\d?) |\b[IWEF](\d\d)(\d\d) |(?<![\w:.]))${CLOCK}(?![\d:])`,
);

/** The year of a date that has none. It is a leap year, so that February 29 is valid, and no real log is from it. */
const UNKNOWN_YEAR = 1972;

/** Whether a time came with a full date. Otherwise, only its time of day is worth showing. */
export const hasFullDate = (time: number): boolean => time >= Date.UTC(UNKNOWN_YEAR + 1, 0);

/**
 * Returns the first timestamp in the text that has a year, or else the first without one, or else null. Pass only the
 * part of a line that can hold the line's own time, because a message can mention other times.
 */
export function findTimestamp(text: string): number | null {
  const full = WITH_YEAR.exec(text);
  if (full !== null) {
    const zoneMinutes = full[8] === undefined ? 0 : Number(full[9]) * 60 + Number(full[10] ?? 0);
    const zoneOffset = (full[8] === '-' ? -zoneMinutes : zoneMinutes) * 60_000;
    return Date.UTC(Number(full[1]), Number(full[2]) - 1, Number(full[3])) + timeOfDay(full, 4) - zoneOffset;
  }
  const partial = WITHOUT_YEAR.exec(text);
  if (partial === null) return null;
  const [, monthName, dayOfNamedMonth, month, day] = partial;
  if (monthName !== undefined)
    return Date.UTC(UNKNOWN_YEAR, MONTHS.indexOf(monthName), Number(dayOfNamedMonth)) + timeOfDay(partial, 5);
  return (month === undefined ? 0 : Date.UTC(UNKNOWN_YEAR, Number(month) - 1, Number(day))) + timeOfDay(partial, 5);
}

/** Reads the four groups of `CLOCK`, which start at `group`. */
function timeOfDay(match: RegExpExecArray, group: number): number {
  const seconds = Number(match[group]) * 3600 + Number(match[group + 1]) * 60 + Number(match[group + 2]);
  const fraction = match[group + 3] ?? '';
  return seconds * 1000 + (Number(fraction) * 1000) / 10 ** fraction.length;
}

/** Converts a Unix time in seconds, milliseconds, microseconds or nanoseconds. Its magnitude gives the unit. */
export function unixTimeToMillis(time: number): number {
  if (time < 1e11) return time * 1000;
  if (time < 1e14) return time;
  return time < 1e17 ? time / 1000 : time / 1e6;
}
