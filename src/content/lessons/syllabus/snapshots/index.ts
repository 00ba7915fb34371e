/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { catchUpAfterCompaction } from './catch-up-after-compaction.ts';
import { snapshotAndFollowerLog } from './snapshot-and-follower-log.ts';
import { takingASnapshot } from './taking-a-snapshot.ts';

export const snapshots: readonly Lesson[] = [takingASnapshot, catchUpAfterCompaction, snapshotAndFollowerLog];
