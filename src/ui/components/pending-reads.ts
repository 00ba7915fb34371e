import { pluralize } from '../../narration/index.ts';
import type { ServerState } from '../store/index.ts';

/** Says how many reads are pending at a server and what the oldest waits for. The longest text comes first. */
export function pendingReadsTexts({
  count,
  waitsFor,
  readIndex,
}: NonNullable<ServerState['pendingReads']>): readonly string[] {
  const awaitedText = { commit: 'a commit', round: 'a majority', leader: 'readIndex', apply: `entry ${readIndex}` }[
    waitsFor
  ];
  const reads = count === 1 ? 'read needs' : `${count} reads need`;
  return [`${reads} ${awaitedText}`, `${pluralize(count, 'read', 'reads')} waiting`, pluralize(count, 'read', 'reads')];
}
