/** Handles a completed disk write, after which a server may count its own vote or its own replica. */
import { changeWrites, type StepContext } from '../core/step-context.ts';
import type { Index, WriteId } from '../core/types.ts';
import { countOwnVote } from '../elections/candidate.ts';
import { countOwnReplica } from '../replication/commitment.ts';

/** `write` and all earlier writes are durable. `durableIndex` is the last log index at the time `write` was issued. */
export function handleWriteCompleted(context: StepContext, write: WriteId, durableIndex: Index): void {
  // All four are ids of writes. `term` and `log` are the writes that contain the current term and the current log.
  const { issued, written, term, log } = context.server.volatile.writes;
  if (write <= written) return;
  changeWrites(context, { issued, written: write, term, log });
  countOwnVote(context);
  countOwnReplica(context, durableIndex);
}
