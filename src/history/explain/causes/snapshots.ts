/**
 * Explains why a follower is sent a snapshot: the cut, crash or pause (the separation) that made it fall behind, the
 * compaction of the entry that it needs, and the command that reconnected it.
 */
import { snapshotTransferTo, snapshotTransfersOf } from '#raft/replication/snapshot-chunks.ts';
import type { Index, ServerId } from '#raft/core/types.ts';
import type { History } from '../../record/history.ts';
import { entryAtEvenIfCompacted } from '#sim/analysis/commitment.ts';
import { EventMark, NO_EVENT, type RunCommand, type SimEvent } from '#sim/state/types.ts';
import { reconnects, separates } from '../lookup/faults.ts';
import { lastCommand } from '../lookup/commands.ts';
import { entryCreationEvent, eventOf, lastEventWhere, lastLogIndexBefore } from '../lookup/events.ts';
import type { CausalStep } from './cause.ts';
import type { CausalLinkKind, MissingReplica } from '../types.ts';

/** The most leader events that are searched for the start of a snapshot transfer. */
const MAX_SCANNED_EVENTS = 4000;

/** Whether a leader begins to send `to` a snapshot in this event. */
const beginsSendingSnapshot = ({ before, after }: SimEvent, to: ServerId): boolean =>
  isSendingSnapshot(after, to) && !isSendingSnapshot(before, to);

function isSendingSnapshot(server: SimEvent['after'], to: ServerId): boolean {
  const role = server?.volatile.role;
  return role?.name === 'leader' && snapshotTransferTo(role, to) !== undefined;
}

/**
 * Returns the event that started the snapshot transfer to `to` that is in progress after `event`; null if it is too
 * old.
 */
export function snapshotTransferStart(history: History, event: SimEvent | null, to: ServerId): SimEvent | null {
  let currentEvent = event;
  for (
    let scannedCount = 0;
    currentEvent !== null && isSendingSnapshot(currentEvent.after, to) && scannedCount < MAX_SCANNED_EVENTS;
    scannedCount++
  ) {
    if (!isSendingSnapshot(currentEvent.before, to)) return currentEvent;
    currentEvent = eventOf(history, currentEvent.previousAtServer);
  }
  return null;
}

/**
 * Returns the causes of a snapshot transfer that starts on `path`. Each event in `path` is followed by its cause, so
 * the event that sends a message comes right after its delivery, whose recipient is the follower.
 */
export function snapshotCauses(history: History, path: readonly SimEvent[]): readonly CausalStep[] {
  for (const [i, event] of path.entries()) {
    const { volatile } = event.after ?? {};
    const transfers = volatile?.role.name === 'leader' ? snapshotTransfersOf(volatile.role) : [];
    const to = path[i - 1]?.envelope?.to ?? transfers.find((transfer) => beginsSendingSnapshot(event, transfer.to))?.to;
    if (to !== undefined && beginsSendingSnapshot(event, to)) return causesOfTransfer(history, event, to);
  }
  return [];
}

/** Returns the last event before `beforeEventId` in which the server took or installed a snapshot that covers `index`. */
export function compactionOf(history: History, server: ServerId, index: Index, beforeEventId: number): SimEvent | null {
  const eventCategories = EventMark.userAction | EventMark.commit | EventMark.apply;
  const snapshotIndexOf = (state: SimEvent['after']) => state?.persistent.log.base.index ?? 0;
  return lastEventWhere(
    history,
    beforeEventId,
    eventCategories,
    server,
    (event) => snapshotIndexOf(event.before) < index && snapshotIndexOf(event.after) >= index,
  );
}

/** Returns the causes of the start of a snapshot transfer: the fault, the compaction and the reconnection. */
function causesOfTransfer(history: History, { id, server, after }: SimEvent, to: ServerId): readonly CausalStep[] {
  const role = after?.volatile.role;
  if (role?.name !== 'leader') return [];
  const neededIndex = role.nextIndex[to]!;
  const compaction = compactionOf(history, server, neededIndex, id + 1);
  const separation = lastCommand(history, id, (command) => separates(command, to, server));
  const reconnection = lastCommand(history, id, (command) => reconnects(command, to, server));
  const term = entryAtEvenIfCompacted(history.world, after!.persistent.log, neededIndex)?.term ?? 0;
  const creationId = entryCreationEvent(history, neededIndex, term, id)?.id ?? NO_EVENT;
  const laterReconnection =
    separation !== null && reconnection !== null && reconnection.id > separation.id ? reconnection : null;
  // If the servers were connected again before the entry was created, this separation is not why the follower missed
  // it.
  const wasSeparated = laterReconnection === null || laterReconnection.id > creationId;
  // An automatic compaction is traced to the command that changed the compaction setting.
  const settingChange = compaction?.command === null ? lastCommand(history, compaction.id, setsCompaction) : null;
  const steps: readonly (readonly [SimEvent | null, CausalLinkKind])[] = [
    [settingChange, 'command'],
    [compaction, 'state'],
    [wasSeparated ? laterReconnection : null, 'command'],
  ];
  return [
    ...(wasSeparated && separation !== null ? [fallsBehindStep(history, separation, to)] : []),
    ...steps.flatMap(([event, linkKind]) => (event === null ? [] : [{ event, linkKind }])),
  ];
}

/** Returns the command that kept one of `laggingServers` disconnected at the time of `compaction`. */
export function findFaultCausingLag(
  history: History,
  compaction: SimEvent,
  laggingServers: readonly MissingReplica[],
): CausalStep | null {
  for (const { server } of laggingServers) {
    const separation = lastCommand(history, compaction.id, (command) => separates(command, server, compaction.server));
    const reconnection = lastCommand(history, compaction.id, (command) =>
      reconnects(command, server, compaction.server),
    );
    if (separation !== null && (reconnection === null || reconnection.id < separation.id))
      return fallsBehindStep(history, separation, server);
  }
  return null;
}

const fallsBehindStep = (history: History, event: SimEvent, server: ServerId): CausalStep => ({
  event,
  linkKind: 'causedLag',
  laggingServer: { server, lastIndex: lastLogIndexBefore(history, server, event.id) },
});

/** Whether the command changes the setting for automatic log compaction. */
const setsCompaction = ({ name, args }: RunCommand): boolean =>
  name === 'changeSetting' && args.setting === 'compactAfter';
