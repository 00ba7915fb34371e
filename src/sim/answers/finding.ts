/** Whether one order explains what the clients were told: up to the present, or within a stretch of time. */
import { checkHistory } from '../../linearizability/check.ts';
import { requestOf } from '../../linearizability/model.ts';
import type { Verdict } from '../../linearizability/types.ts';
import type { History } from '../history/history.ts';
import { valueIn } from '../machine.ts';
import { toArray } from '../tail.ts';
import type { World } from '../world.ts';
import { conflictOf, refutedBy } from './conflict.ts';
import { callOf, initialCalls, isWrite } from './operations.ts';
import { checkAnswers } from './ordering.ts';
import type { Call } from './record.ts';
import type { AnswerConflict, Finding, Stretch } from './types.ts';

/** Costs as much as the answers that have come since it was last asked. */
export function findingOf(history: History): Finding {
  checkAnswers(history);
  const { world, answers } = history;
  const { conflict, keys } = answers;
  if (conflict !== null && conflict.event < world.events) {
    return { kind: 'notLinearizable', conflict: { ...conflict, newer: newerValue(world, conflict) } };
  }
  for (const [key, { undecidedFrom }] of keys) if (undecidedFrom < world.events) return { kind: 'undecided', key };
  return { kind: 'linearizable' };
}

function newerValue({ nodes, ghost }: World, { missed }: AnswerConflict): string | null {
  const newest = nodes.find(({ machine }) => machine.applied === ghost?.applied.length);
  if (!missed?.value || missed.op === 'delete' || newest === undefined) return null;
  return valueIn(newest.machine, missed.key).result === missed.value ? missed.value : null;
}

/** About the answers within the stretch. Earlier writes count, since they made the values, but not what they were told. */
export function findingIn(history: History, stretch: Stretch): Finding {
  const { verdict, calls } = checkStretch(history.world, stretch);
  if (verdict.kind === 'linearizable') return { kind: verdict.kind };
  if (verdict.kind === 'undecided') return { kind: verdict.kind, key: verdict.key };
  return { kind: verdict.kind, conflict: conflictOf(history, refutedBy(verdict.conflict, calls)) };
}

export function checkStretch(world: World, { from, to }: Stretch): { verdict: Verdict; calls: Call[] } {
  const { clients } = world;
  const ended = toArray(clients.closed);
  const firstLate = ended.find(({ returnedAt }) => returnedAt > to)?.returnedBy;
  const calls = [...ended, ...clients.open]
    .filter((one) => one.outcome !== 'gaveUp' && one.invokedAt <= to && (isWrite(one) || one.returnedAt >= from))
    .map((operation) => callOf(operation, firstLate))
    .map((call) => (call.operation!.returnedAt < from ? withoutResult(call) : call))
    .concat(initialCalls(world, firstLate));
  return { verdict: checkHistory(calls.map(({ recorded }) => recorded)), calls };
}

function withoutResult({ recorded, ...rest }: Call): Call {
  const { client, key, call, return: answered } = recorded;
  return {
    ...rest,
    recorded: { client, key, call, ...requestOf(recorded), ...(answered !== undefined && { return: answered }) },
  };
}
