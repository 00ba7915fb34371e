/** The values behind the rules for snapshots (§7). */
import type { RuleId } from '../../../raft/catalog/index.ts';
import type { Facts } from '../../../raft/core/reports.ts';
import { type FactReader, onMessage, type EventScene } from '../core/scene.ts';

export const SNAPSHOT_ACTED: Partial<Record<RuleId, FactReader>> = {
  'SN-3': sent,
  'SN-4': onMessage('InstallSnapshotRequest', ({ leaderId, term }) => ({ leaderId, term })),
  'SN-5': onMessage('InstallSnapshotRequest', ({ lastIncludedIndex }) => ({ lastIncludedIndex })),
};

export const SNAPSHOT_REFUSED: Partial<Record<RuleId, FactReader>> = {
  'SN-4': onMessage('InstallSnapshotRequest', ({ leaderId }) => ({ leaderId })),
  // A leader that hears of a part which it does not wait for any more.
  'SN-5': onMessage('InstallSnapshotResponse', (_, { envelope }) => ({ follower: envelope!.from })),
};

/** One report stands for all who are sent a part in one event: whoever is furthest behind is told. */
function sent(scene: EventScene): Facts | undefined {
  const parts = scene.happenings.filter((happening) => happening.what === 'sendsPart');
  const [last] = parts.sort((a, b) => a.next - b.next);
  return last && { follower: last.to, nextIndex: last.next, lastIncludedIndex: last.last };
}
