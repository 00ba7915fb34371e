import type { ServerLog } from '../validity.ts';

/** '1 1 2' for each server, from S1 on; all have reached the latest of these terms unless said. */
export function serverLogsFrom(logs: readonly string[], terms: readonly number[] = []): readonly ServerLog[] {
  const read = logs.map((log) => log.split(' ').filter(Boolean).map(Number));
  const latest = Math.max(0, ...read.flat());
  return read.map((log, i) => ({ id: i + 1, currentTerm: terms[i] ?? latest, log }));
}

/** Every log of at most two entries up to this term. */
export const shortLogs = (term: number): readonly string[] => {
  const terms = Array.from({ length: term }, (_, i) => i + 1);
  return ['', ...terms.flatMap((a) => [`${a}`, ...terms.filter((b) => b >= a).map((b) => `${a} ${b}`)])];
};
