/**
 * The event in Raft behind a conflict. The order of the log explains every history, unless a read was served from too old
 * a store, or an operation has two entries. So one of these is looked for.
 */
import type { Entry } from '../../raft/core/log.ts';
import { serialOf } from '../../raft/clients/sessions.ts';
import { type Command, type Index, NOBODY } from '../../raft/core/types.ts';
import { allLeaders } from '../../sim/state/ghost.ts';
import { initialWrites } from '../../sim/clients/client-history.ts';
import { operationsAheadOf, toServedRead } from '../../sim/clients/stale-reads.ts';
import type { SimOperation } from '../../sim/state/operation.ts';
import { creationOf, eventOf } from '../explain/lookup/events.ts';
import type { History } from '../record/history.ts';
import { clientCommandText } from '../../sim/state/state-machine.ts';
import { itemAt } from '../../sim/util/append-only-list.ts';
import type { SimEvent } from '../../sim/state/types.ts';
import { isWrite, operationKey } from '../../sim/linearization/checker-calls.ts';
import { toOperationBar } from './operation-bar.ts';
import { findStaleReadReason } from './stale-read-reason.ts';
import type { AnomalyCause } from '../client-verdict.ts';

interface Write {
  readonly entry: Entry;
  readonly command: Command;
}

/** So many entries are traced back to their operations: each may take a replay. */
const MAX_TRACED = 400;

/** The read among `operations` whose server lacked a write that some client had been shown before the read began. */
export function findStaleReadCause(
  history: History,
  operations: readonly SimOperation[],
): { read: SimOperation; cause: AnomalyCause } | null {
  for (const read of operations.toReversed()) {
    if (isWrite(read) || read.way === 'log') continue;
    const initial = initialWrites(history.end, read.invokedBy).length;
    const ahead = operationsAheadOf(history.end, toServedRead(read));
    const shown = ahead.reduce((highest, { index }) => Math.max(highest, index), initial);
    const lacked = writesTo(history, operationKey(read), read.index, shown).at(-1)?.entry;
    if (lacked === undefined) continue;
    const answer = eventOf(history, read.answeredBy)!;
    const facts = { applied: read.index, missingIndex: lacked.index, successor: successorOf(history, answer) };
    const reason = findStaleReadReason(history, read, answer, lacked);
    return { read, cause: { kind: 'stale', ...placeOf(answer), ...facts, reason } };
  }
  return null;
}

function successorOf({ end }: History, { id, after }: SimEvent): number {
  if (after?.volatile.role.name !== 'leader') return NOBODY;
  const later = [...allLeaders(end.ghost!)].filter(
    (one) => one.term > after.persistent.currentTerm && one.electedBy < id,
  );
  return later.sort((a, b) => b.term - a.term)[0]?.server ?? NOBODY;
}

/** The write with two entries that shows in the answers of `operations`. */
export function findDuplicateExecution(history: History, operations: readonly SimOperation[]): AnomalyCause | null {
  const last = operations.at(-1)!;
  const writes = writesTo(history, operationKey(last), 0, Math.max(...operations.map(({ index }) => index)));
  const laterCopies = new Map<number, Write>();
  for (const write of suspects(writes, operations)) {
    const operation = operationBehind(history, write.entry);
    if (operation === null) continue;
    const second = laterCopies.get(operation.id);
    laterCopies.set(operation.id, write);
    // CL-3: two entries that both name their session are executed once.
    if (second === undefined || (serialOf(write.command) && serialOf(second.command))) continue;
    return {
      kind: 'twice',
      ...placeOf(eventOf(history, itemAt(history.end.ghost!.applied, second.entry.index - 1)!.event)!),
      write: toOperationBar(operation),
      entries: [write.entry.index, second.entry.index],
      reason: operation.clientId === 0 ? { kind: 'noSession' } : { kind: 'rule', rule: 'executesRepeats' },
    };
  }
  return null;
}

/** The entries that say the same as one on which an answer rests, newest first. Most repeated writes do no harm. */
function suspects(writes: readonly Write[], operations: readonly SimOperation[]): Write[] {
  const texts = new Set<string>();
  for (const { index, command } of operations) {
    if (command['op'] === 'set') continue;
    // A value comes from the last write that named one, and the increments since.
    for (
      let i = writes.findLastIndex(({ entry }) => entry.index < index + Number(command['op'] === 'get'));
      i >= 0;
      i--
    ) {
      texts.add(clientCommandText(writes[i]!.command));
      if (writes[i]!.command['op'] !== 'increment') break;
    }
  }
  return writes
    .filter(({ command }) => texts.has(clientCommandText(command)))
    .slice(-MAX_TRACED)
    .reverse();
}

/** As it was when its client sent the request that became this entry. */
function operationBehind(history: History, { index, term }: Entry): SimOperation | null {
  let event = creationOf(history, index, term, history.end.events);
  // A copy was sent by the act that duplicated the original.
  do event = event?.envelope ? eventOf(history, event.envelope.sentBy) : null;
  while (event?.command?.name === 'duplicate');
  return event?.operation ?? null;
}

/** The committed writes to `key` behind index `after`, up to `last`. */
function writesTo({ end: { ghost } }: History, key: string, after: Index, last: Index): Write[] {
  const rows = ghost?.ledger.items.slice(after, Math.min(last, ghost.ledger.length)) ?? [];
  return rows.flatMap(({ entry, entry: { payload } }) =>
    payload.kind === 'command' && payload.command['key'] === key && payload.command['op'] !== 'get'
      ? { entry, command: payload.command }
      : [],
  );
}

const placeOf = ({ id, at, server }: SimEvent): Pick<AnomalyCause, 'event' | 'at' | 'server'> => ({
  event: id,
  at,
  server,
});
