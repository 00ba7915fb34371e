/** Text that several parts of the Your Raft page share. */
import type { LinePosition } from '../../../log-analysis/observation.ts';

/** "line 217", or "infra1.log:217" if there are several files. */
export const lineLabel = ({ file, line }: LinePosition, fileNames: readonly string[]): string =>
  fileNames.length > 1 ? `${fileNames[file]}:${line}` : `line ${line}`;

export const filesLabel = (fileNames: readonly string[]): string =>
  fileNames.length === 1 ? fileNames[0]! : `${fileNames.length} files`;

/**
 * Formats milliseconds since the start of a run, which can be months long: "3.460 s", "12 min 3 s" or "2 d 5 h". It
 * rounds down to `precision` milliseconds.
 */
export function formatLogTime(time: number, precision = time < 600_000 ? 1 : 1000): string {
  const rounded = Math.floor(time / precision) * precision;
  const parts = [
    [Math.floor(rounded / 86_400_000), 'd'],
    [Math.floor(rounded / 3_600_000) % 24, 'h'],
    [Math.floor(rounded / 60_000) % 60, 'min'],
  ].flatMap(([count, unit]) => (count === 0 ? [] : [`${count} ${unit}`]));
  const seconds = (rounded % 60_000) / 1000;
  const decimals = Math.max(0, 3 - Math.floor(Math.log10(precision)));
  if (seconds > 0 || parts.length === 0) parts.push(`${seconds.toFixed(decimals)} s`);
  return parts.join(' ');
}
