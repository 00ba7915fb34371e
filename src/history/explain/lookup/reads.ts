/** Where the value of a read comes from, and what it should have shown where it is stale. */
import { entryAt, type Log, termAt } from '../../../raft/core/log.ts';
import type { Index } from '../../../raft/core/types.ts';
import { allLeaders } from '../../../sim/state/ghost.ts';
import type { SimOperation } from '../../../sim/state/operation.ts';
import { findStaleReadEvidence } from '../../../sim/clients/stale-reads.ts';
import { responseHappenings } from '../../describe/clients/responses.ts';
import { numberedCommands } from '../../describe/clients/sessions.ts';
import type { History } from '../../record/history.ts';
import { applyEntry, stateMachineAt } from '../../../sim/state/state-machine.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import type { ServerResponse } from './operations.ts';
import { creationOf, eventOf, termAfter } from './events.ts';
import type { StaleReadDiagnosis } from '../types.ts';

/** With the entries that a snapshot took in the same event. */
export const logBeforeCompaction = ({ uncompacted, after }: SimEvent): Log => (uncompacted ?? after!).persistent.log;

/** Where a leader took the last write of the key that this answer shows. Null for none, or one within a snapshot. */
export function writeObservedBy(history: History, { event, place }: ServerResponse): SimEvent | null {
  const answer = responseHappenings(event)[place]!;
  if (answer.what !== 'answersRead') return null;
  const log = logBeforeCompaction(event);
  let machine = stateMachineAt(log, log.base.index);
  let last = 0;
  // Only the state machine knows which entries sessions have kept from being executed.
  for (const entry of log.entries.slice(0, Math.min(log.length, Math.max(0, answer.index - log.base.index)))) {
    const { values } = machine;
    machine = applyEntry(machine, entry);
    const { payload } = entry;
    if (machine.values !== values && payload.kind === 'command' && payload.command['key'] === answer.key)
      last = entry.index;
  }
  return last === 0 ? null : creationOf(history, last, termAt(log, last), event.id);
}

/** CL-3: the earlier entry with the same session and number; 0 where a snapshot has taken it. */
export function firstExecutionIndex(log: Log, repeat: Index): Index {
  const payload = entryAt(log, repeat)?.payload;
  if (payload?.kind !== 'command') return 0;
  const { clientId, sequenceNum } = payload.command;
  for (const { index, command } of numberedCommands(log, Math.max(log.base.index, Number(clientId)) + 1, repeat - 1))
    if (command['clientId'] === clientId && command['sequenceNum'] === sequenceNum) return index;
  return 0;
}

export interface StaleReadExplanation {
  readonly diagnosis: StaleReadDiagnosis;
  /** Where a client heard of the newer state, and where the server's successor was elected. */
  readonly heard: SimEvent | null;
  readonly elected: SimEvent | null;
}

/** Null unless the response is that of a stale read. */
export function explainStaleRead(
  history: History,
  { event, place, operation: read }: ServerResponse,
): StaleReadExplanation | null {
  const answer = responseHappenings(event)[place]!;
  if (answer.what !== 'answersRead' || read === null) return null;
  const evidence = findStaleReadEvidence(
    history.end,
    { ...answer, invokedBy: read.invokedBy },
    { executedAt: (operation) => tookEffectAt(history, operation) },
  );
  if (evidence === null) return null;
  const { latest, missed } = evidence;
  // Prefer the write itself to a read of its value.
  const write = missed.findLast(({ operation, value }) => operation.way === null && value === latest.value);
  const { operation: other, index, value } = write ?? missed.at(-1)!;
  const elected = electionAfter(history, event);
  const newer = { client: other.client, isRead: other.way !== null, value, index };
  return {
    diagnosis: { kind: 'stale', server: event.server, answer, newer, successor: elected?.server ?? 0 },
    heard: eventOf(history, other.returnedBy),
    elected,
  };
}

function tookEffectAt(history: History, { remark, index, answeredBy }: SimOperation): Index {
  return remark === 'repeated' ? firstExecutionIndex(logBeforeCompaction(eventOf(history, answeredBy)!), index) : index;
}

/** The first election of a term that the server of this event knows nothing of. */
function electionAfter(history: History, event: SimEvent): SimEvent | null {
  const { ghost } = history.end;
  const later = [...(ghost === null ? [] : allLeaders(ghost))].filter(
    ({ term, electedBy }) => term > termAfter(event) && electedBy < event.id,
  );
  return later.length === 0 ? null : eventOf(history, Math.min(...later.map(({ electedBy }) => electedBy)));
}
