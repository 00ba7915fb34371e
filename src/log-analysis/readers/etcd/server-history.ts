/**
 * Joins one server's logs from several files into the order in which its lines were written. An entry is one parsed log
 * line, not a Raft log entry.
 */
import { hasFullDate } from '../../input/timestamps.ts';
import type { EtcdEntry } from './entry.ts';

/** One file's entries. The seconds are whole, because etcd 3.4 logs only some of its lines with fractions. */
interface Part {
  readonly entries: readonly EtcdEntry[];
  readonly firstTime: number;
  readonly firstSecond: number;
  readonly lastSecond: number;
  readonly firstTerm: number;
}

const DAY = 86_400_000;
const HALF_A_YEAR = 180 * DAY;

/** The files may be given in any order, and may overlap. */
export function joinFiles(files: readonly (readonly EtcdEntry[])[]): readonly EtcdEntry[] {
  const parts = files.map(createPart);
  // Times without a date start over at midnight, and times without a year start over in January.
  const canCompareTimes = parts.every(
    ({ firstTime }) =>
      hasFullDate(firstTime) || (firstTime > DAY && Math.abs(firstTime - parts[0]!.firstTime) < HALF_A_YEAR),
  );
  parts.sort((a, b) =>
    canCompareTimes
      ? a.firstSecond - b.firstSecond ||
        a.lastSecond - b.lastSecond ||
        a.firstTerm - b.firstTerm ||
        a.firstTime - b.firstTime
      : a.firstTerm - b.firstTerm,
  );
  let newestPart: Part | undefined;
  const pieces = parts.map((part) => {
    const newEntries = newestPart === undefined ? part.entries : withoutOverlap(part, newestPart);
    const isOtherProcess =
      canCompareTimes && secondOf(newEntries.find(hasTerm)) < secondOf(newestPart?.entries.findLast(hasTerm));
    if (newEntries.some(hasTerm)) newestPart = part;
    return isOtherProcess ? newEntries.with(0, { ...newEntries[0]!, isOtherProcess }) : newEntries;
  });
  return pieces.length === 1 ? pieces[0]! : pieces.flat();
}

const hasTerm = ({ term }: EtcdEntry): boolean => term !== undefined;

/** Returns NaN if the entry has no time, so that comparisons fail. */
const secondOf = (entry: EtcdEntry | undefined): number => Math.floor((entry?.time ?? NaN) / 1000);

function createPart(entries: readonly EtcdEntry[]): Part {
  const first = entries.find(({ time }) => time !== null);
  return {
    entries,
    firstTime: first?.time ?? NaN,
    firstSecond: secondOf(first),
    lastSecond: secondOf(entries.findLast(({ time }) => time !== null)),
    firstTerm: entries.find(hasTerm)?.term ?? 0,
  };
}

const signatureOf = ({ time, term, role, peer, event }: EtcdEntry): string =>
  `${time} ${term} ${role} ${peer} ${event?.type}`;

/** Leaves out the first entries of a part if they repeat the previous part. */
function withoutOverlap({ entries, firstSecond }: Part, previous: Part): readonly EtcdEntry[] {
  if (!(firstSecond <= previous.lastSecond)) return entries;
  // Lines without an id can be in one part only, because their server is inferred from the lines around them.
  const [earlier, later] = [previous.entries.filter(hasTerm).map(signatureOf), entries.filter(hasTerm)];
  if (later.length === 0) return entries;
  const first = signatureOf(later[0]!);
  for (let from = earlier.indexOf(first); from >= 0; from = earlier.indexOf(first, from + 1)) {
    const length = Math.min(earlier.length - from, later.length);
    let matched = 1;
    while (matched < length && signatureOf(later[matched]!) === earlier[from + matched]) matched++;
    if (matched === length) return entries.slice(entries.indexOf(later[length - 1]!) + 1);
  }
  return entries;
}
