/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { catchUpAfterCompaction } from './entry-3-is-gone.ts';
import { snapshotAndFollowerLog } from './snapshot-meets-log.ts';
import { takingASnapshot } from './what-may-go.ts';

export const snapshots: readonly Lesson[] = [takingASnapshot, catchUpAfterCompaction, snapshotAndFollowerLog];
