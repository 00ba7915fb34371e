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

/** The prefixes of Docker Compose and Procfile runners, `kubectl logs --prefix`, `grep` and journald. */
const ORIGIN =
  /^(?:[\d:]{8} +)?([\w.-]{1,80}) +\| |^\[(pod\/[^\]]{1,200})\]|^([\w./-]{1,200}\.(?:log|txt)):|^.{15,35}? ([\w.-]{1,80} [\w.-]{1,80})\[\d+\]: /;

/** Returns the container, file or host that a line in a combined log came from, or an empty string. */
export function findOrigin(line: string): string {
  const match = ORIGIN.exec(line);
  return match === null ? '' : (match[1] ?? match[2] ?? match[3] ?? match[4]!);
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
