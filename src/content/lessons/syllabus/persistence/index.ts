/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { commitIndexAndRestarts } from './commit-index.ts';
import { persistentState } from './persistent-state.ts';
import { clusterSizes } from './cluster-sizes.ts';

export const persistenceAndClusterSize: readonly Lesson[] = [persistentState, commitIndexAndRestarts, clusterSizes];
