import { formatCount } from '../../../../narration/index.ts';
import type { Index } from '../../../../raft/core/types.ts';

/** "entry 3" or "entries 3–5" */
export const entryRangeText = (first: Index, last: Index): string =>
  first === last ? `entry ${formatCount(first)}` : `entries ${formatCount(first)}–${formatCount(last)}`;
