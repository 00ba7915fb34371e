/** Handles a completed disk write, after which a server may count its own vote or its own replica. */
import { countOwnCopy } from '../replication/commitment.ts';
import { countOwnVote } from '../elections/candidate.ts';
import { volatileOf, writesOf } from '../core/state.ts';
import { changeVolatile, type Turn } from '../core/turn.ts';
import type { Index, Options, WriteId } from '../core/types.ts';

/** `write` and all earlier writes are durable. `lastIndex` is the last log index at the time `write` was issued. */
export function handleWriteCompleted(turn: Turn, write: WriteId, lastIndex: Index, options: Options): void {
  const { commitIndex, lastApplied, leaderId, role, writes, reads } = turn.server.volatile;
  if (write <= writes.written) return;
  const updatedWrites = writesOf(writes.issued, write, writes.term, writes.log);
  changeVolatile(turn, volatileOf(commitIndex, lastApplied, leaderId, role, updatedWrites, reads));
  countOwnVote(turn, options);
  countOwnCopy(turn, lastIndex, options);
}
