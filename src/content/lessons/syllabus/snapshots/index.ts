/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { entry3IsGone } from './entry-3-is-gone.ts';
import { snapshotMeetsLog } from './snapshot-meets-log.ts';
import { whatMayGo } from './what-may-go.ts';

export const snapshots: readonly Lesson[] = [whatMayGo, entry3IsGone, snapshotMeetsLog];
