/**
 * The leader's side of InstallSnapshot (Figure 13): splits a snapshot into chunks and tracks the one in flight. A
 * `Sending` is the state of one transfer, and `LeaderExtras` is the leader's state beyond Figure 2. The option
 * `snapshotParts` is the number of chunks.
 */
import { sendAfterTermWrite } from '../core/durability.ts';
import { actedReport } from '../core/reports.ts';
import { type Snapshot, snapshotOf } from '../core/log.ts';
import { installSnapshotRequest } from '../core/messages.ts';
import { leaderExtrasOf, mergeExtras, createLeaderRole, NO_EXTRAS, withServerValue } from '../core/state.ts';
import { changeRole, addReport, type StepContext } from '../core/step-context.ts';
import type { Index, Leader, LeaderExtras, Options, Sending, ServerId } from '../core/types.ts';

const SNAPSHOT_NEEDED = actedReport('SN-3');
const DEFAULT_CHUNK_COUNT = 4;

/**
 * SN-3, SN-5: sends or resends the current chunk. The leader finishes sending a snapshot even if it has since taken a
 * newer one. Otherwise, a slow follower might never catch up.
 */
export function sendSnapshotChunk(context: StepContext, leader: Leader, to: ServerId, options: Options): void {
  const { id, persistent } = context.server;
  const { nextIndex, matchIndex, sentIndex, pending } = leader;
  const extras = leaderExtrasOf(leader);
  const sending = snapshotInFlightTo(extras, to) ?? firstChunk(to, snapshotOf(persistent.log)!, options);
  const { snapshot, offset, size } = sending;
  const end = offset + size;
  const chunk = snapshot.data.slice(offset, end);
  const done = end >= snapshot.data.length;
  addReport(context, SNAPSHOT_NEEDED);
  sendAfterTermWrite(
    context,
    to,
    installSnapshotRequest(persistent.currentTerm, id, snapshot, offset, chunk, done),
    options,
  );
  // Reset sentIndex, so that no new entries are sent until the snapshot is installed.
  const resetSentIndex = withServerValue(sentIndex, to, 0);
  const newExtras = withSnapshotInFlight(extras, sending);
  const isRepeated = resetSentIndex === sentIndex && newExtras === extras;
  changeRole(
    context,
    isRepeated ? leader : createLeaderRole(nextIndex, matchIndex, resetSentIndex, pending, newExtras),
  );
}

export const snapshotInFlightTo = ({ sending }: LeaderExtras, to: ServerId): Sending | undefined =>
  sending.find((transfer) => transfer.to === to);

export function withSnapshotInFlight(extras: LeaderExtras, sending: Sending): LeaderExtras {
  if (extras.sending.includes(sending)) return extras;
  const otherTransfers = extras.sending.filter(({ to }) => to !== sending.to);
  return mergeExtras(extras, { sending: [...otherTransfers, sending] });
}

/** Stops sending a snapshot that ends at or before `match`, the follower's new matchIndex. */
export function withoutObsoleteSnapshot(extras: LeaderExtras, follower: ServerId, match: Index): LeaderExtras {
  if (extras === NO_EXTRAS) return extras;
  const inFlight = snapshotInFlightTo(extras, follower);
  if (inFlight === undefined || inFlight.snapshot.index > match) return extras;
  return mergeExtras(extras, { sending: extras.sending.filter((transfer) => transfer !== inFlight) });
}

function firstChunk(to: ServerId, snapshot: Snapshot, { snapshotParts = DEFAULT_CHUNK_COUNT }: Options): Sending {
  return { to, snapshot, offset: 0, size: Math.max(1, Math.ceil(snapshot.data.length / snapshotParts)) };
}
