/**
 * Parses a log from a short notation. '1 1 4' is three entries with terms 1, 1 and 4. '[2:1] 4' is a snapshot through
 * index 2 with term 1, followed by an entry with term 4.
 */
import { logFromSpec } from '../server-spec.ts';
import { compacted, type Log, type Snapshot } from '../core/log.ts';
import type { Configuration } from '../core/types.ts';

export function logFromNotation(notation: string): Log {
  const [, index = 0, term = 0, suffix = notation] = /^\[(\d+):(\d+)\](.*)$/.exec(notation) ?? [];
  const terms = suffix.split(' ').filter(Boolean).map(Number);
  const fullLog = logFromSpec([...Array<number>(Number(index)).fill(Number(term)), ...terms]);
  return index === 0 ? fullLog : compacted(fullLog, snapshotAt(Number(index), Number(term)));
}

export const snapshotAt = (index: number, term: number): Snapshot => ({
  index,
  term,
  lastConfig: { voters: [1, 2, 3], outgoing: [], learners: [] },
  data: `all up to ${index}`,
});

export function logToNotation({ base, entries, length }: Log): string {
  const terms = entries.slice(0, length).map((entry) => entry.term);
  return (base.index === 0 ? terms : [`[${base.index}:${base.term}]`, ...terms]).join(' ');
}

export function formatTestConfiguration({ voters, outgoing, learners }: Configuration): string {
  const votersText = outgoing.length === 0 ? voters.join(' ') : `${outgoing.join(' ')} -> ${voters.join(' ')}`;
  return learners.length === 0 ? votersText : `${votersText} + ${learners.join(' ')}`;
}
