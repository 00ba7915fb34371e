/** Joins one server's logs from several files into the order in which its lines were written. */
import type { EtcdEntry } from './entry.ts';

/** The files may be given in any order, may overlap, and may list the newest line first. */
export function joinFiles(files: readonly (readonly EtcdEntry[])[]): EtcdEntry[] {
  const parts = files.map((entries) => (isNewestFirst(entries) ? entries.toReversed() : entries));
  const hasTimes = parts.every((entries) => firstTime(entries) !== null);
  const firstTerm = (entries: readonly EtcdEntry[]): number =>
    entries.find(({ term }) => term !== undefined)?.term ?? 0;
  parts.sort((a, b) => (hasTimes ? firstTime(a)! - firstTime(b)! : 0) || firstTerm(a) - firstTerm(b));
  let newest: readonly EtcdEntry[] = [];
  return parts.flatMap((entries) => {
    const rest = withoutOverlap(entries, newest);
    if (rest.length > 0) newest = entries;
    return rest;
  });
}

const firstTime = (entries: readonly EtcdEntry[]): number | null =>
  entries.find(({ time }) => time !== null)?.time ?? null;

function isNewestFirst(entries: readonly EtcdEntry[]): boolean {
  let [termDirection, timeDirection] = [0, 0];
  let previous: EtcdEntry | undefined;
  for (const entry of entries) {
    if (entry.term === undefined) continue;
    termDirection += Math.sign(entry.term - (previous ?? entry).term!);
    timeDirection += Math.sign((entry.time ?? 0) - ((previous ?? entry).time ?? 0));
    previous = entry;
  }
  return timeDirection === 0 ? termDirection < -1 : timeDirection < 0 && termDirection <= 0;
}

/** Leaves out the first entries if they repeat the end of the previous file. */
function withoutOverlap(entries: readonly EtcdEntry[], previous: readonly EtcdEntry[]): readonly EtcdEntry[] {
  const [start, end] = [firstTime(entries), previous.at(-1)?.time ?? null];
  if (start === null || end === null || start > end) return entries;
  const signature = ({ time, term, role, peer, event }: EtcdEntry): string =>
    `${time} ${term} ${role} ${peer} ${event?.type}`;
  const known = new Set(previous.map(signature));
  const firstNew = entries.findIndex((entry) => entry.term !== undefined && !known.has(signature(entry)));
  if (firstNew < 0) return entries.filter(({ time }) => time === null || time > end);
  const repeated = entries.findLastIndex((entry, i) => i < firstNew && known.has(signature(entry))) + 1;
  return (entries[firstNew]!.time ?? end) >= end ? entries.slice(repeated) : entries;
}
