/** The same line with each way of reading: the same start, the same acts, and what the clients are told. */
import { checkHistory } from '../../linearizability/check.ts';
import { SECOND } from '../../sim/util/time.ts';
import { forkWithSwitch } from '../branches/what-if.ts';
import { clientHistory } from '../../sim/clients/client-history.ts';
import type { SimOperation } from '../../sim/state/operation.ts';
import { isStale } from '../../sim/clients/stale-reads.ts';
import { READ_MODE_IDS } from '../../sim/settings/read-modes.ts';
import { catchUp } from '../record/catch-up.ts';
import { forkHistory } from '../record/fork.ts';
import type { History } from '../record/history.ts';
import { toArray } from '../../sim/util/append-only-list.ts';
import type { Micros } from '../../sim/state/types.ts';
import type { World } from '../../sim/state/world.ts';
import { checkLinearizability } from './verdict.ts';
import { isWrite, operationKey } from '../../sim/linearization/checker-calls.ts';
import { toOperationBar } from './operation-bar.ts';
import type { ReadModeComparison, ReadModeOutcome } from '../client-verdict.ts';

/** Each line goes so far beyond the present: a safe read may take some elections. */
const LOOKAHEAD: Micros = SECOND;

/** Null if it is `exhausted` before all six are lived. */
export function compareReadModes(history: History, exhausted: () => boolean): ReadModeComparison | null {
  const until = history.world.now + LOOKAHEAD;
  const read = readInQuestion(history);
  const ways: ReadModeOutcome[] = [];
  for (const way of READ_MODE_IDS) {
    const other = forkWithSwitch(history, way)?.history;
    const line = other ?? forkUnchanged(history);
    if (!catchUp(line, { events: Infinity, now: until }, exhausted)) return null;
    ways.push({ way, isShown: other === undefined, ...outcomeIn(line.world, read) });
  }
  // Clients that work by themselves do other things once an answer comes sooner or later.
  const isInAll = read !== undefined && ways.every((outcome) => outcome.read !== null);
  return { until, read: isInAll ? toOperationBar(read) : null, ways };
}

function forkUnchanged(history: History): History {
  const line = forkHistory(history);
  line.world.run = history.end.run;
  return line;
}

const readsIn = ({ clients: { closed, open } }: World): SimOperation[] =>
  [...toArray(closed), ...open].filter((operation) => !isWrite(operation)).sort((a, b) => a.id - b.id);

/** The one that was told something wrong, else the last one. */
function readInQuestion(history: History): SimOperation | undefined {
  const finding = checkLinearizability(history);
  const reads = readsIn(history.world);
  return reads.find(({ id }) => finding.kind === 'notLinearizable' && id === finding.conflict.wrong.id) ?? reads.at(-1);
}

function outcomeIn(world: World, asked: SimOperation | undefined): Omit<ReadModeOutcome, 'way' | 'isShown'> {
  const reads = readsIn(world);
  const waits = reads.flatMap(({ outcome, invokedAt, returnedAt }) =>
    outcome === 'done' ? returnedAt - invokedAt : [],
  );
  const same = reads.findLast(
    (read) =>
      read.client === asked?.client && read.invokedAt === asked.invokedAt && operationKey(read) === operationKey(asked),
  );
  return {
    read: same === undefined ? null : { ...toOperationBar(same), ...(isStale(world, same) && { stale: true }) },
    reads: reads.length,
    answered: waits.length,
    stale: reads.filter((read) => isStale(world, read)).length,
    wait: waits.sort((a, b) => a - b)[(waits.length - 1) >> 1] ?? null,
    verdict: checkHistory(clientHistory(world).recorded).kind,
  };
}
