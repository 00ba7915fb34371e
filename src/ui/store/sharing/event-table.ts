/** Exports all events as CSV (RFC 4180). */
import type { EventRow } from '../../../history/index.ts';
import { plainText, sentencesOf, spokenSentence } from '../../../narration/index.ts';
import { CLIENT } from '../../../sim/index.ts';
import { SECOND } from '../../../sim/util/time.ts';
import { formatCsvCell, CSV_LINE_END } from '../../../formats/csv.ts';
import type { WorkerSession } from '../run/session.ts';

const COLUMNS = ['time', 'n', 'kind', 'server', 'message', 'rules', 'sentence'] as const;

/** Resolves with null if the worker has stopped. `time` is in seconds, and `n` counts from 1. */
export async function fetchEventTable(session: Pick<WorkerSession, 'request'>): Promise<string | null> {
  const lines = [COLUMNS.join(',')];
  const fetchPart = (from: number) => session.request({ type: 'exportEventRows', from });
  for (let from: number | null = 0; from !== null;) {
    const reply = await fetchPart(from);
    if (!reply?.ok) return null;
    for (const row of reply.value.rows) lines.push(lineOf(row));
    from = reply.value.next;
  }
  return lines.join(CSV_LINE_END) + CSV_LINE_END;
}

function lineOf(row: EventRow): string {
  const { at, id, kind, server, message, firedRules } = row;
  const rules = [...new Set(firedRules.map(({ rule }) => rule))].join(' ');
  const time = `${Math.floor(at / SECOND)}.${String(at % SECOND).padStart(6, '0')}`;
  const actor = server === CLIENT ? 'client' : `S${server}`;
  return [time, id + 1, kind, actor, message === 0 ? '' : `m${message}`, rules, describeRow(row)]
    .map(formatCsvCell)
    .join(',');
}

const describeRow = (row: EventRow): string =>
  sentencesOf(row)
    .map((sentence) => plainText(spokenSentence(sentence)))
    .join(' ');
