/** Reads the timestamps that loggers print, as milliseconds since 1970. A time without a zone counts as UTC. */

const SECONDS = String.raw`(\d\d)(?:[.,](\d{1,9}))?`;
/** RFC 3339 and its relatives, such as `2024/01/02 03:04:05` from Go and `2024-01-02 03:04:05,123` from Python. */
const WITH_YEAR = new RegExp(
  String.raw`(\d{4}[-/]\d\d[-/]\d\d[T _]\d\d:\d\d):${SECONDS}(?: ?([+-])([01]\d)(?::?([0-5]\d))?(?!\d))?`,
);
const MONTHS: readonly string[] = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
/** `Jan  2 03:04:05` from journald and syslog, `I0102 03:04:05.123456` from klog, or only the time of day. */
const WITHOUT_YEAR = new RegExp(
  String.raw`(?:\b(${MONTHS.join('|')}) {1,2}(\d\d?) |\b[IWEF](\d\d)(\d\d) |(?<![\w:.]))(\d\d):(\d\d):${SECONDS}(?![\d:])`,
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
    const zoneMinutes = full[4] === undefined ? 0 : Number(full[5]) * 60 + Number(full[6] ?? 0);
    const zoneOffset = (full[4] === '-' ? -zoneMinutes : zoneMinutes) * 60_000;
    return startOfMinute(full[1]!) + toMillis(full[2]!, full[3]) - zoneOffset;
  }
  const partial = WITHOUT_YEAR.exec(text);
  if (partial === null) return null;
  const [, monthName, dayOfNamedMonth, month, day, hours, minutes, seconds, fraction] = partial;
  const timeOfDay = (Number(hours) * 60 + Number(minutes)) * 60_000 + toMillis(seconds!, fraction);
  if (monthName !== undefined)
    return Date.UTC(UNKNOWN_YEAR, MONTHS.indexOf(monthName), Number(dayOfNamedMonth)) + timeOfDay;
  return (month === undefined ? 0 : Date.UTC(UNKNOWN_YEAR, Number(month) - 1, Number(day))) + timeOfDay;
}

/** Consecutive lines are usually from the same minute, and converting a date is slow. */
let lastMinute = { text: '', time: 0 };

/** The text has the layout of `2024-01-02T03:04`, with any separators. */
function startOfMinute(text: string): number {
  if (text !== lastMinute.text) {
    const twoDigitsAt = (start: number): number => Number(text.slice(start, start + 2));
    const year = Number(text.slice(0, 4));
    lastMinute = { text, time: Date.UTC(year, twoDigitsAt(5) - 1, twoDigitsAt(8), twoDigitsAt(11), twoDigitsAt(14)) };
  }
  return lastMinute.time;
}

const toMillis = (seconds: string, fraction = ''): number =>
  Number(seconds) * 1000 + (Number(fraction) * 1000) / 10 ** fraction.length;

/** Converts a Unix time in seconds, milliseconds, microseconds or nanoseconds. Its magnitude gives the unit. */
export function unixTimeToMillis(time: number): number {
  if (time < 1e11) return time * 1000;
  if (time < 1e14) return time;
  return time < 1e17 ? time / 1000 : time / 1e6;
}
