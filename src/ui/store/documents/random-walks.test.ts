import { afterEach, beforeEach, test, vi } from 'vitest';
import { FIRST_SEED, sampledCaseCount } from '#dev/testing/cases.ts';
import { SyncCompressionStream, SyncDecompressionStream } from '#ui/testing/compression-streams.ts';
import { walkTwoTabs } from '../testing/two-tab-walk.ts';

const QUICK_WALK_COUNT = 4;

// Node compresses on another thread, which the fake clock doesn't wait for. A link could then lag by several moves.
beforeEach(() => {
  vi.stubGlobal('CompressionStream', SyncCompressionStream);
  vi.stubGlobal('DecompressionStream', SyncDecompressionStream);
});
afterEach(() => void vi.unstubAllGlobals());

for (let i = 0; i < sampledCaseCount(50); i++)
  test(
    `two tabs store or report every edit, and change no document otherwise (seed ${FIRST_SEED + i})`,
    { tags: i < QUICK_WALK_COUNT ? [] : ['slow'] },
    () => walkTwoTabs(FIRST_SEED + i),
  );
