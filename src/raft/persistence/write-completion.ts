/** Handles a completed disk write, after which a server may count its own vote or its own replica. */
import { countOwnReplica } from '../replication/commitment.ts';
import { countOwnVote } from '../elections/candidate.ts';
import { createVolatileState, createWriteProgress } from '../core/state.ts';
import { changeVolatile, type StepContext } from '../core/step-context.ts';
import type { Index, Options, WriteId } from '../core/types.ts';

/** `write` and all earlier writes are durable. `lastIndex` is the last log index at the time `write` was issued. */
export function handleWriteCompleted(context: StepContext, write: WriteId, lastIndex: Index, options: Options): void {
  const { commitIndex, lastApplied, leaderId, role, writes, reads } = context.server.volatile;
  // `writes` holds write ids: the last one issued, the last durable one, and those with the current term and log.
  if (write <= writes.written) return;
  const updatedWrites = createWriteProgress(writes.issued, write, writes.term, writes.log);
  changeVolatile(context, createVolatileState(commitIndex, lastApplied, leaderId, role, updatedWrites, reads));
  countOwnVote(context, options);
  countOwnReplica(context, lastIndex, options);
}
