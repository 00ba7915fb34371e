/** Handles the replies to InstallSnapshot (§7). */
import { snapshotInFlightTo, sendSnapshotChunk, withSnapshotInFlight } from '../replication/snapshot-chunks.ts';
import { rejectedReport } from '../core/reports.ts';
import { recordMatch, acceptResponse } from '../replication/leader.ts';
import { extrasIn, withExtras } from '../core/state.ts';
import { report, type Turn } from '../core/turn.ts';
import type { InstallSnapshotResponse } from '../core/messages.ts';
import type { Options, ServerId } from '../core/types.ts';

/**
 * SN-5: sends the next chunk once the previous one is acknowledged, and resumes AppendEntries after the last (LR-4). If
 * a follower has lost chunks in a crash, its `received` count makes the leader resend from that offset.
 */
export function handleInstallSnapshotResponse(
  turn: Turn,
  from: ServerId,
  response: InstallSnapshotResponse,
  options: Options,
): void {
  const leader = acceptResponse(turn, from, response.term, options);
  if (leader === null) return;
  const { lastIncludedIndex, offset, received, installed } = response;
  const snapshotTransfer = snapshotInFlightTo(extrasIn(leader), from);
  if (installed) {
    recordMatch(turn, leader, from, lastIncludedIndex, options);
  } else if (snapshotTransfer?.snapshot.index === lastIncludedIndex && snapshotTransfer.offset === offset) {
    const newExtras = withSnapshotInFlight(extrasIn(leader), { ...snapshotTransfer, offset: received });
    sendSnapshotChunk(turn, withExtras(leader, { sending: newExtras.sending }), from, options);
  } else {
    report(turn, rejectedReport('SN-5', { offset, lastIncludedIndex }));
  }
}
