/** Why a server could answer from a stale store: the way of reading, a rule that is off, or a lease that outlasted its ground. */
import { isLeaseRead } from '../../raft/clients/reads.ts';
import type { Entry } from '../../raft/core/log.ts';
import type { MutantId } from '../../raft/mutants/index.ts';
import { isLeaseRenewal } from '../../raft/replication/heartbeat-rounds.ts';
import type { SimOperation } from '../../sim/state/operation.ts';
import { readModeOf } from '../../sim/settings/read-modes.ts';
import { eventOf } from '../explain/lookup/events.ts';
import type { History } from '../record/history.ts';
import { worldAt } from '../record/replay.ts';
import { ACCURATE_CLOCK } from '../../sim/state/node.ts';
import { leaseDuration } from '../../sim/engine/server-clock.ts';
import type { RunCommand, SimEvent } from '../../sim/state/types.ts';
import { nodeOf, type World } from '../../sim/state/world.ts';
import type { AnomalyReason } from '../client-verdict.ts';

/** `answer`: the event that served `read` from a store without the entry `lacked`. */
export function findStaleReadReason(
  history: History,
  { way }: SimOperation,
  answer: SimEvent,
  lacked: Entry,
): AnomalyReason | null {
  if (way !== null && !readModeOf(way).isSafe) return { kind: 'way', way };
  const world = worldAfter(history, answer);
  // No later leader wrote it: whoever served the read had the entry, and did not know that it was committed.
  if (lacked.term <= answer.after!.persistent.currentTerm) {
    return ifOff(world, 'readsBeforeCommit') ?? ifOff(world, 'readsUnconfirmed');
  }
  return answer.fired.some(isLeaseRead) ? whyLeaseFailed(history, world, answer) : ifOff(world, 'readsUnconfirmed');
}

/** LL-1, LL-2: another leader was elected while the lease lasted. */
function whyLeaseFailed(history: History, world: World, answer: SimEvent): AnomalyReason {
  if (!world.options.stickiness) return { kind: 'rule', rule: 'leasesWithoutLoyalty' };
  let renewal = answer;
  while (!renewal.fired.some(isLeaseRenewal)) renewal = eventOf(history, renewal.previous)!;
  const then = worldAfter(history, renewal);
  const began = renewal.at - leaseDuration(then.dials);
  const acts = history.commandEvents
    .map((event, place) => ({ ...history.end.run.commands[place]!, event }))
    .filter(({ event }) => event < answer.id);
  const last = (fits: (act: RunCommand) => boolean) =>
    acts.findLast((act) => fits(act) && eventOf(history, act.event)!.refusal === null);
  const atLeader = ({ args }: RunCommand): boolean => args['server'] === answer.server;

  const isAdrift = (act: RunCommand): boolean => {
    const rate = Number(act.args['rate']);
    const holds = act.at >= began || then.nodes[Number(act.args['server']) - 1]?.clock.rate === rate;
    const [slow, fast] = atLeader(act) ? [rate, ACCURATE_CLOCK.rate] : [nodeOf(world, answer.server).clock.rate, rate];
    return holds && rate !== ACCURATE_CLOCK.rate && 1000 * fast > (1000 + then.dials.driftBound) * slow;
  };
  const clock =
    last((act) => act.name === 'pause' && atLeader(act) && act.at >= began) ??
    last((act) => act.name === 'drift' && atLeader(act) && isAdrift(act)) ??
    last((act) => act.name === 'drift' && isAdrift(act));
  if (clock !== undefined) return { kind: 'lease', command: clock };
  const forgot = last(({ name, at }) => name === 'restart' && at >= began) && ifOff(world, 'votesAfterRestart');
  return forgot ?? { kind: 'lease', command: last((act) => act.at >= began && endsStickiness(act)) ?? null };
}

const endsStickiness = ({ name, args }: RunCommand): boolean =>
  name === 'timeout' ||
  name === 'silence' ||
  args['dial'] === 'electionTimeoutMin' ||
  (args['option'] === 'stickiness' && args['state'] === 'off');

const worldAfter = (history: History, { id, at }: SimEvent): World => worldAt(history, { events: id + 1, now: at });
const ifOff = ({ unsafe }: World, rule: MutantId): AnomalyReason | null =>
  unsafe.includes(rule) ? { kind: 'rule', rule } : null;
