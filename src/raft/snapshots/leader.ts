/** Handles the replies to InstallSnapshot (§7). */
import { snapshotInFlightTo, sendSnapshotChunk, withSnapshotInFlight } from '../replication/snapshot-chunks.ts';
import { rejectedReport } from '../core/reports.ts';
import { recordMatch, acceptResponse } from '../replication/leader.ts';
import { leaderExtrasOf, withExtras } from '../core/state.ts';
import { addReport, type StepContext } from '../core/step-context.ts';
import type { InstallSnapshotResponse } from '../core/messages.ts';
import type { Options, ServerId } from '../core/types.ts';

/**
 * SN-5: sends the next chunk once the previous one is acknowledged, and resumes AppendEntries after the last (LR-4). If
 * a follower has lost chunks in a crash, its `received` count makes the leader resend from that offset.
 */
export function handleInstallSnapshotResponse(
  context: StepContext,
  from: ServerId,
  response: InstallSnapshotResponse,
  options: Options,
): void {
  const leader = acceptResponse(context, from, response.term, options);
  if (leader === null) return;
  const { lastIncludedIndex, offset, received, installed } = response;
  const snapshotTransfer = snapshotInFlightTo(leaderExtrasOf(leader), from);
  if (installed) {
    recordMatch(context, leader, from, lastIncludedIndex, options);
  } else if (snapshotTransfer?.snapshot.index === lastIncludedIndex && snapshotTransfer.offset === offset) {
    const newExtras = withSnapshotInFlight(leaderExtrasOf(leader), { ...snapshotTransfer, offset: received });
    // A leader's extras are its state beyond Figure 2, and `sending` lists the snapshots that it is sending.
    sendSnapshotChunk(context, withExtras(leader, { sending: newExtras.sending }), from, options);
  } else {
    addReport(context, rejectedReport('SN-5', { offset, lastIncludedIndex }));
  }
}
