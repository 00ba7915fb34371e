/** InstallSnapshot as the leader sends it (Figure 13): to whom, and which part. */
import { sendAfterTermWrite } from '../core/durability.ts';
import { actedReport } from '../core/reports.ts';
import { type Snapshot, snapshotOf } from '../core/log.ts';
import { installSnapshotRequest } from '../core/messages.ts';
import { extrasIn, extrasWith, leaderRoleOf, NO_EXTRAS, withSlot } from '../core/state.ts';
import { changeRole, report, type Turn } from '../core/turn.ts';
import type { Index, Leader, LeaderExtras, Options, Sending, ServerId } from '../core/types.ts';

const SNAPSHOT_NEEDED = actedReport('SN-3');
const MOST_PARTS = 4;

/**
 * SN-3, SN-5: sends the part that is due, for the first time or again. A snapshot that is under way is finished even when
 * the leader has a newer one by now, so that a slow follower ends at all.
 */
export function sendSnapshotChunk(turn: Turn, leader: Leader, to: ServerId, options: Options): void {
  const { id, persistent } = turn.server;
  const { nextIndex, matchIndex, sentIndex, pending } = leader;
  const extras = extrasIn(leader);
  const sending = snapshotInFlightTo(extras, to) ?? firstPart(to, snapshotOf(persistent.log)!, options);
  const { snapshot, offset, size } = sending;
  const end = offset + size;
  const part = snapshot.data.slice(offset, end);
  const done = end >= snapshot.data.length;
  report(turn, SNAPSHOT_NEEDED);
  sendAfterTermWrite(
    turn,
    to,
    installSnapshotRequest(persistent.currentTerm, id, snapshot, offset, part, done),
    options,
  );
  // Entries wait until it is installed.
  const unsent = withSlot(sentIndex, to, 0);
  const kept = withSnapshotInFlight(extras, sending);
  const isRepeated = unsent === sentIndex && kept === extras;
  changeRole(turn, isRepeated ? leader : leaderRoleOf(nextIndex, matchIndex, unsent, pending, kept));
}

export const snapshotInFlightTo = ({ sending }: LeaderExtras, to: ServerId): Sending | undefined =>
  sending.find((one) => one.to === to);

export function withSnapshotInFlight(extras: LeaderExtras, sending: Sending): LeaderExtras {
  if (extras.sending.includes(sending)) return extras;
  const others = extras.sending.filter(({ to }) => to !== sending.to);
  return extrasWith(extras, { sending: [...others, sending] });
}

/** A follower whose log agrees with the leader's up to `match` needs no snapshot that ends there or before. */
export function withoutObsoleteSnapshot(extras: LeaderExtras, follower: ServerId, match: Index): LeaderExtras {
  if (extras === NO_EXTRAS) return extras;
  const needless = snapshotInFlightTo(extras, follower);
  if (needless === undefined || needless.snapshot.index > match) return extras;
  return extrasWith(extras, { sending: extras.sending.filter((one) => one !== needless) });
}

function firstPart(to: ServerId, snapshot: Snapshot, { snapshotParts = MOST_PARTS }: Options): Sending {
  return { to, snapshot, offset: 0, size: Math.max(1, Math.ceil(snapshot.data.length / snapshotParts)) };
}
