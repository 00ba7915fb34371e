/** Reads a trace. Only the first line is needed, because the others can be regenerated from it. */
import { advanceToMoment, createHistory, type History, type Moment, parseMoment } from '../../history/index.ts';
import { type ParseResult, parseRun, type Run } from '../../sim/index.ts';
import type { TraceHeader } from './types.ts';
import { fromReleasedRun } from '../released-run.ts';

/** Whether the text appears to be a trace. `readTraceHeader` validates it. */
export const looksLikeTrace = (text: string): boolean => /^\s*\{\s*"raftarium"\s*:\s*"trace"/.test(text);

/** Parses the first line of a trace. */
export function readTraceHeader(line: string): ParseResult<{ header: TraceHeader }> {
  let raw: Partial<Record<keyof TraceHeader, unknown>> | null;
  try {
    raw = JSON.parse(line) as typeof raw;
  } catch {
    return failure('Line 1 is not valid JSON.');
  }
  if (raw?.raftarium !== 'trace') return failure('Line 1 must be a JSON object that contains "raftarium": "trace".');
  if (raw.version !== 1) return failure(`Line 1: expected trace version 1, got ${String(raw.version)}.`);
  const parsed = parseRun(fromReleasedRun(raw.run));
  if (!parsed.ok) return failure(`Line 1: ${parsed.problem}`);
  const end = parseMoment(raw.end);
  if (end === null)
    return failure(
      'Line 1: “end” must give the number of events and the end time in microseconds (at most one year), such as {"events": 120, "now": 1500000}.',
    );
  return { ok: true, header: { raftarium: 'trace', version: 1, run: parsed.run, end } };
}

/** Replays the run of a trace up to the end of the trace. */
export function replayTrace({ run, end }: { readonly run: Run; readonly end: Moment }): History {
  const history = createHistory(run);
  advanceToMoment(history, end);
  return history;
}

const failure = (problem: string) => ({ ok: false, problem }) as const;
