/** Reads what loggers and log collectors put around a message of etcd. */
import { findTimestamp, unixTimeToMillis } from '../../input/timestamps.ts';

const JSON_TIME = /"(?:ts|time|@?timestamp)": ?(?:(\d[\d.]{8,30}(?:e\+?\d+)?)|"([^"]{8,40})")/;

/** `prefix` is the part of the record before the message. */
export function findRecordTime(record: string, prefix: string): number | null {
  const [, unixTime, text] = JSON_TIME.exec(record) ?? [];
  if (unixTime === undefined) return findTimestamp(text ?? prefix);
  const time = unixTimeToMillis(Number(unixTime));
  return Number.isFinite(time) ? time : null;
}

/** Each prefix has a marker, because searching for the marker is much faster than matching the pattern. */
const ORIGIN_PREFIXES: readonly { readonly marker: string; readonly pattern: RegExp }[] = [
  // Docker Compose and Procfile runners
  { marker: ' | ', pattern: /^(?:[\d:]{8} +)?([a-z][\w.-]{0,80}) +\| /i },
  // `kubectl logs --prefix`
  { marker: '[pod/', pattern: /^\[(pod\/[^\]]{1,200})\]/ },
  // `grep` with several files
  { marker: '.log:', pattern: /^([\w./-]{1,200})\.log:/ },
  // journald and syslog
  { marker: ']: ', pattern: /^.{15,35}? ([\w.-]{1,80} [\w.-]{1,80})\[\d+\]: / },
];

const MAX_PREFIX_LENGTH = 250;

/** Returns the container, file or host that a line in a combined log came from, or an empty string. */
export function findOrigin(line: string): string {
  const start = line.slice(0, MAX_PREFIX_LENGTH);
  for (const { marker, pattern } of ORIGIN_PREFIXES) {
    const origin = start.includes(marker) ? pattern.exec(start)?.[1] : undefined;
    if (origin !== undefined) return origin;
  }
  return '';
}

/** CockroachDB runs one Raft group for each range, and the groups reuse the same ids. */
const GROUP = /[[,]r(\d+)\/|\[group (\d+)\]|\brange=(\d+)/;

/** Returns an empty string if the program has only one Raft group. */
export function findRaftGroup(prefix: string): string {
  const match = GROUP.exec(prefix);
  return match === null ? '' : (match[1] ?? match[2] ?? match[3]!);
}

const RECORD_BOUNDARY = /(?<=\})[ ,]?(?=\{"level")/;

/** Splits a line that has several JSON records. */
export const splitRecords = (line: string): readonly string[] =>
  line.indexOf('{"level"', line.indexOf('{"level"') + 1) < 0 ? [line] : line.split(RECORD_BOUNDARY);
