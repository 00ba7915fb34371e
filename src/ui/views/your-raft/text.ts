/** Text that several parts of the Your Raft page share. */
import type { LinePosition } from '../../../log-analysis/observation.ts';
import { formatClock, formatCount } from '../../../narration/core/numbers.ts';
import { plural } from '../../../narration/index.ts';

/** "line 217", or "infra1.log:217" if there are several files. */
export const lineLabel = ({ file, line }: LinePosition, fileNames: readonly string[]): string =>
  fileNames.length > 1 ? `${fileNames[file]}:${line}` : `line ${line}`;

export const filesLabel = (fileNames: readonly string[]): string =>
  fileNames.length === 1 ? fileNames[0]! : `${fileNames.length} files`;

/** "1 line", "1,204 lines" */
export const countLabel = (count: number, noun: string): string =>
  `${formatCount(count)} ${plural(count, noun, `${noun}s`)}`;

/** Formats milliseconds since the start of a run, which can be months long: "3.460 s", "12 min 3 s" or "50 h 12 min". */
export function formatLogTime(time: number): string {
  if (time < 600_000) return `${formatClock(Math.round(time * 1000))} s`;
  const minutes = Math.floor(time / 60_000);
  return minutes < 60
    ? `${minutes} min ${Math.floor(time / 1000) % 60} s`
    : `${formatCount(Math.floor(minutes / 60))} h ${minutes % 60} min`;
}
