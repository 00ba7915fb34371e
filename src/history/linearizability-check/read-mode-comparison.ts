/**
 * Replays a branch with each read mode, using the same start and commands, and compares the results that clients get.
 * The present (`history.world`) is the point that the user is viewing, and `history.end` is the end of the recording.
 */
import { checkHistory } from '../../linearizability/check.ts';
import { SECOND } from '../../sim/util/time.ts';
import { forkWithFeatureOn } from '../branches/what-if.ts';
import { clientHistory } from '../../sim/clients/client-history.ts';
import type { SimOperation } from '../../sim/state/operation.ts';
import { isStale } from '../../sim/clients/stale-reads.ts';
import { READ_MODE_IDS } from '../../sim/settings/read-modes.ts';
import { advanceToMoment } from '../record/advance-to-moment.ts';
import { forkHistory } from '../record/fork.ts';
import type { History } from '../record/history.ts';
import { toArray } from '../../sim/util/append-only-list.ts';
import type { Micros } from '../../sim/state/types.ts';
import type { World } from '../../sim/state/world.ts';
import { checkLinearizability } from './verdict.ts';
import { isWrite, operationKey } from '../../sim/linearization/checker-calls.ts';
import { toOperationBar } from './operation-bar.ts';
import type { ReadModeComparison, ReadModeOutcome } from '../client-verdict.ts';

/** Each replay continues this far past the present, because a safe read may have to wait for an election. */
const LOOKAHEAD: Micros = SECOND;

/** Returns null if the time budget (`isOutOfTime`) runs out before all read modes have been replayed. */
export function compareReadModes(history: History, isOutOfTime: () => boolean): ReadModeComparison | null {
  const replayEnd = history.world.now + LOOKAHEAD;
  const read = readToCompare(history);
  const outcomes: ReadModeOutcome[] = [];
  for (const readMode of READ_MODE_IDS) {
    // A copy of the history that uses this read mode, or undefined if the history already uses it.
    const switchedHistory = forkWithFeatureOn(history, readMode)?.history;
    const replay = switchedHistory ?? forkUnchanged(history);
    if (!advanceToMoment(replay, { events: Infinity, now: replayEnd }, isOutOfTime)) return null;
    outcomes.push({ readMode, isShown: switchedHistory === undefined, ...outcomeIn(replay.world, read) });
  }
  // Automatic clients issue different operations when responses come earlier or later, so the read may not recur.
  const occursInAllReplays = read !== undefined && outcomes.every((outcome) => outcome.read !== null);
  return { replayEnd, read: occursInAllReplays ? toOperationBar(read) : null, outcomes };
}

/** Returns a copy of the history that replays the same commands with the same read mode. */
function forkUnchanged(history: History): History {
  const replay = forkHistory(history);
  // A fork drops the commands after the present, so restore them.
  replay.world.run = history.end.run;
  return replay;
}

const readsIn = ({ clients: { finishedOperations, pendingOperations } }: World): SimOperation[] =>
  [...toArray(finishedOperations), ...pendingOperations]
    .filter((operation) => !isWrite(operation))
    .sort((a, b) => a.id - b.id);

/** Returns the read that violates linearizability, or otherwise the last read. */
function readToCompare(history: History): SimOperation | undefined {
  const result = checkLinearizability(history);
  const reads = readsIn(history.world);
  return (
    reads.find(({ id }) => result.kind === 'notLinearizable' && id === result.conflict.offendingOperation.id) ??
    reads.at(-1)
  );
}

function outcomeIn(
  world: World,
  comparedRead: SimOperation | undefined,
): Omit<ReadModeOutcome, 'readMode' | 'isShown'> {
  const reads = readsIn(world);
  const latencies = reads.flatMap(({ outcome, invokedAt, returnedAt }) =>
    outcome === 'done' ? returnedAt - invokedAt : [],
  );
  const matchingRead = reads.findLast(
    (read) =>
      read.client === comparedRead?.client &&
      read.invokedAt === comparedRead.invokedAt &&
      operationKey(read) === operationKey(comparedRead),
  );
  return {
    read:
      matchingRead === undefined
        ? null
        : { ...toOperationBar(matchingRead), ...(isStale(world, matchingRead) && { isStale: true }) },
    readCount: reads.length,
    completedReadCount: latencies.length,
    staleReadCount: reads.filter((read) => isStale(world, read)).length,
    medianLatency: latencies.sort((a, b) => a - b)[(latencies.length - 1) >> 1] ?? null,
    verdict: checkHistory(clientHistory(world).checkerOperations).kind,
  };
}
