/** What a picture marks about an event's message. */
import { lastIndex, lastTerm } from '#raft/core/log.ts';
import { messageTerm, summarizeMessage } from '#sim/network/message-kind.ts';
import type { SimEvent } from '#sim/state/types.ts';
import { deniesForLog, handlesMessage } from './defeats.ts';
import type { EventNews } from './types.ts';

export function messageFactsOf(event: SimEvent): Pick<EventNews, 'message' | 'comparedLogs'> {
  const { envelope, lossReason, kind, before } = event;
  const isLost = lossReason !== null;
  if (envelope === null || !(isLost || kind === 'deliver' || handlesMessage(event))) return {};
  const { from, to, body } = envelope;
  const message = { ...summarizeMessage(envelope), term: messageTerm(envelope), isLost };
  if (!('lastLogTerm' in body) || !deniesForLog(event)) return { message };
  const { log } = before!.persistent;
  const comparedLogs = [
    { server: from, index: body.lastLogIndex, term: body.lastLogTerm },
    { server: to, index: lastIndex(log), term: lastTerm(log) },
  ];
  return { message, comparedLogs };
}
