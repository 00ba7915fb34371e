/** The published rules for snapshots, asked about what a server did with one that was sent to it. */
import type { RuleId } from '../../../raft/catalog/index.ts';
import { rules } from '../../../raft/core/rules.ts';
import { onAppendEntries, type FactReader, onMessage, reportOf } from '../core/scene.ts';

export const AGAINST_SNAPSHOTS: Partial<Record<RuleId, FactReader>> = {
  'SN-6': onMessage('InstallSnapshotRequest', ({ lastIncludedIndex }, scene) => {
    const { commitIndex } = scene.before.volatile;
    const taken = reportOf(scene, 'SN-4')?.verdict === 'acted' && reportOf(scene, 'SN-6') === undefined;
    // Where the log holds it, it stays as it is all the same (SN-7).
    const needless = taken && reportOf(scene, 'SN-7') === undefined && !rules.installs(lastIncludedIndex, commitIndex);
    return needless ? { lastIncludedIndex, commitIndex } : undefined;
  }),
  'SN-7': onMessage('InstallSnapshotRequest', ({ lastIncludedIndex, lastIncludedTerm }, scene) => {
    const { persistent, volatile } = scene.before;
    const gathered = reportOf(scene, 'SN-5') !== undefined && rules.installs(lastIncludedIndex, volatile.commitIndex);
    return gathered && rules.keepsLog(persistent.log, lastIncludedIndex, lastIncludedTerm)
      ? { lastIncludedIndex }
      : undefined;
  }),
  'SN-9': onAppendEntries((request, scene) => {
    const { log } = scene.before.persistent;
    const { prevLogIndex } = request;
    const refused = reportOf(scene, 'AE-2')?.verdict === 'refused' && rules.consistent(log, request);
    return refused ? { prevLogIndex, lastIncludedIndex: log.base.index } : undefined;
  }),
};
