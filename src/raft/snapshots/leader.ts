/** Handles the replies to InstallSnapshot (§7). */
import type { InstallSnapshotResponse } from '../core/messages.ts';
import { reportRejected } from '../core/reports.ts';
import type { StepContext } from '../core/step-context.ts';
import type { ServerId } from '../core/types.ts';
import { acceptResponse, recordMatch } from '../replication/leader.ts';
import { sendSnapshotChunk, snapshotTransferTo, withSnapshotTransfer } from '../replication/snapshot-chunks.ts';

/**
 * Sends the next chunk once the previous one is acknowledged, and ignores a reply to any other chunk (rule SN-5). Once
 * the snapshot is installed, it updates matchIndex (rule LR-4) and resumes AppendEntries. If a follower has lost chunks
 * in a crash, its `received` count makes the leader resend from that offset.
 */
export function handleInstallSnapshotResponse(
  context: StepContext,
  from: ServerId,
  response: InstallSnapshotResponse,
): void {
  const leader = acceptResponse(context, from, response.term);
  if (leader === null) return;
  const { lastIncludedIndex, offset, received, installed } = response;
  const transfer = snapshotTransferTo(leader, from);
  if (installed) {
    recordMatch(context, leader, from, lastIncludedIndex);
  } else if (transfer?.snapshot.index === lastIncludedIndex && transfer.offset === offset) {
    sendSnapshotChunk(context, withSnapshotTransfer(leader, { ...transfer, offset: received }), from);
  } else {
    reportRejected(context, 'SN-5', { offset, lastIncludedIndex });
  }
}
