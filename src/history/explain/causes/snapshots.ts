/**
 * Why a follower is sent a snapshot: the leader has dropped the entry that it needs (SN-3). Behind that lie the snapshot
 * that took the entry's place, what left the follower behind, and what let the two talk again.
 */
import { snapshotInFlightTo } from '../../../raft/replication/snapshot-chunks.ts';
import type { Index, ServerId } from '../../../raft/core/types.ts';
import type { History } from '../../record/history.ts';
import { entryHeldAt } from '../../../sim/analysis/commitment.ts';
import { EventMark, NO_EVENT, type RunCommand, type SimEvent } from '../../../sim/state/types.ts';
import { lastCommand, reconnects, separates } from '../lookup/faults.ts';
import { creationOf, eventOf, lastEventWhere, logEndOf } from '../lookup/events.ts';
import type { CausalStep } from './cause.ts';
import type { CausalLinkKind, MissingCopy } from '../types.ts';

/** A snapshot that takes longer to send began too long ago to be looked for. */
const MAX_EVENTS = 4000;

/** Whether a leader begins to send `to` a snapshot in this event. */
const beginsSending = ({ before, after }: SimEvent, to: ServerId): boolean =>
  isSending(after, to) && !isSending(before, to);

function isSending(server: SimEvent['after'], to: ServerId): boolean {
  const role = server?.volatile.role;
  return role?.name === 'leader' && snapshotInFlightTo(role.extras, to) !== undefined;
}

/** Where a leader has begun to send `to` the snapshot that it was sending after `event`; null where that is too long ago. */
export function snapshotTransferStart(history: History, event: SimEvent | null, to: ServerId): SimEvent | null {
  let found = event;
  for (let read = 0; found !== null && isSending(found.after, to) && read < MAX_EVENTS; read++) {
    if (!isSending(found.before, to)) return found;
    found = eventOf(history, found.previous);
  }
  return null;
}

/**
 * What led to the sending of a snapshot, where one belongs to a story. `path`: its events, each followed by its cause; the
 * one before a sending is where the snapshot went.
 */
export function snapshotCauses(history: History, path: readonly SimEvent[]): readonly CausalStep[] {
  for (const [i, event] of path.entries()) {
    const { volatile } = event.after ?? {};
    const sent = volatile?.role.name === 'leader' ? volatile.role.extras.sending : [];
    const to = path[i - 1]?.envelope?.to ?? sent.find((one) => beginsSending(event, one.to))?.to;
    if (to !== undefined && beginsSending(event, to)) return behindSnapshot(history, event, to);
  }
  return [];
}

/** What has put the entry at `index` of a log within a snapshot, before `before`: taken there, or installed. */
export function compactionOf(history: History, server: ServerId, index: Index, before: number): SimEvent | null {
  const marks = EventMark.act | EventMark.commit | EventMark.apply;
  const base = (state: SimEvent['after']) => state?.persistent.log.base.index ?? 0;
  return lastEventWhere(
    history,
    before,
    marks,
    server,
    (event) => base(event.before) < index && base(event.after) >= index,
  );
}

/**
 * What led to the event in which a leader begins to send a follower its snapshot: the act that left the follower behind, the
 * snapshot that took the place of what it needs, the act that let them talk again.
 */
function behindSnapshot(history: History, { id, server, after }: SimEvent, to: ServerId): readonly CausalStep[] {
  const role = after?.volatile.role;
  if (role?.name !== 'leader') return [];
  const needed = role.nextIndex[to]!;
  const packing = compactionOf(history, server, needed, id + 1);
  const apart = lastCommand(history, id, (command) => separates(command, to, server));
  const again = lastCommand(history, id, (command) => reconnects(command, to, server));
  const term = entryHeldAt(history.world, after!.persistent.log, needed)?.term ?? 0;
  const created = creationOf(history, needed, term, id)?.id ?? NO_EVENT;
  const reunited = apart !== null && again !== null && again.id > apart.id ? again : null;
  // Where they could talk when the entry came, something else has kept it from the follower.
  const keptApart = reunited === null || reunited.id > created;
  // Whoever takes snapshots by itself was told to.
  const dial = packing?.command === null ? lastCommand(history, packing.id, setsCompaction) : null;
  const steps: readonly (readonly [SimEvent | null, CausalLinkKind])[] = [
    [dial, 'act'],
    [packing, 'state'],
    [keptApart ? reunited : null, 'act'],
  ];
  return [
    ...(keptApart && apart !== null ? [leavingBehind(history, apart, to)] : []),
    ...steps.flatMap(([event, by]) => (event === null ? [] : [{ event, by }])),
  ];
}

/** The act that kept one of `lacking` away when `packing` put what it needs within a snapshot. */
export function findFaultCausingLag(
  history: History,
  packing: SimEvent,
  lacking: readonly MissingCopy[],
): CausalStep | null {
  for (const { server } of lacking) {
    const apart = lastCommand(history, packing.id, (command) => separates(command, server, packing.server));
    const again = lastCommand(history, packing.id, (command) => reconnects(command, server, packing.server));
    if (apart !== null && (again === null || again.id < apart.id)) return leavingBehind(history, apart, server);
  }
  return null;
}

const leavingBehind = (history: History, event: SimEvent, server: ServerId): CausalStep => ({
  event,
  by: 'behind',
  left: { server, last: logEndOf(history, server, event.id) },
});

const setsCompaction = ({ name, args }: RunCommand): boolean => name === 'setDial' && args['dial'] === 'compactAfter';
