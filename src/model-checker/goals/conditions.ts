/** Turns the conditions of "Run until" into search goals. */
import { predicateFor } from '../../sim/conditions/predicates/index.ts';
import { haveAppliedSameLog } from '../../sim/conditions/predicates/replication.ts';
import { isLeading } from '../engine/predicates.ts';
import { stepServer } from '../engine/server-step.ts';
import { reachesGoal } from '../engine/scripted-steps.ts';
import { NO_GHOST } from '../engine/commit-ghost.ts';
import type { ModelEvent, SearchGoal, ModelStep } from '../engine/types.ts';
import type { NamedCondition } from '../../sim/conditions/parse.ts';
import { EventMark, type SimEvent, type World } from '../../sim/index.ts';
import { SUPPORTED_CONDITIONS } from '../supported-checks.ts';
import { type SearchTarget, ALREADY_TRUE } from '../search-target.ts';
import { withServers, replayEvent, createProxyWorld } from './proxy-world.ts';

/**
 * Conditions match events, but some also describe a state. If the cluster starts in that state, the answer is "yes".
 */
export function conditionTarget(prepared: World, condition: NamedCondition): SearchTarget {
  return isAlreadyTrue(prepared, condition) ? ALREADY_TRUE : becomesTrueTarget(prepared, condition);
}

function isAlreadyTrue(world: World, { name, args }: NamedCondition): boolean {
  const running = world.nodes.filter(({ status }) => status === 'up').map(({ server }) => server);
  const named = running.filter(({ id }) => !args['server'] || id === args['server']);
  switch (name) {
    case 'twoLeaders':
      return running.filter(isLeading).length > 1;
    case 'termReaches':
      return world.nodes.some(({ durable }) => durable.currentTerm >= Number(args['term']));
    case 'commits':
      return named.some(({ volatile }) => volatile.commitIndex >= Number(args['index']));
    case 'applies':
      return named.some(({ volatile }) => volatile.lastApplied >= Number(args['index']));
    case 'logsAgree':
      return running.length > 0 && haveAppliedSameLog(running);
    default:
      return false;
  }
}

function becomesTrueTarget(prepared: World, condition: NamedCondition): SearchTarget {
  const { name, args } = condition;
  const scope = SUPPORTED_CONDITIONS[name];
  return {
    observer: NO_GHOST,
    goal: goalOf(prepared, condition),
    named: args['server'] ? [Number(args['server'])] : [],
    seesCrashes: scope === 'crashes' || scope === 'cluster',
    seesMessages: scope === 'messages',
    seesClients: scope === 'clients',
  };
}

/** Restricts `target` to the runs in which the condition never becomes true. */
export function avoidCondition(target: SearchTarget, prepared: World, condition: NamedCondition): SearchTarget {
  const avoided = becomesTrueTarget(prepared, condition);
  return {
    ...target,
    avoids: (step) => reachesGoal(avoided.goal, step) || target.avoids?.(step) === true,
    named: [...(target.named ?? []), ...(avoided.named ?? [])],
    seesCrashes: Boolean(target.seesCrashes || avoided.seesCrashes),
    seesClients: Boolean(target.seesClients || avoided.seesClients),
  };
}

function goalOf(prepared: World, { name, args }: NamedCondition): SearchGoal<unknown> {
  if (SUPPORTED_CONDITIONS[name] === 'clients') {
    const responsesIn = ({ before, input }: ModelEvent) =>
      stepServer(before.server, input, prepared.options).clientResponses;
    return {
      matchesEvent: memoizeByEvent((event) => responsesIn(event).some(({ answer }) => answer.status === 'applied')),
    };
  }
  const world = createProxyWorld(prepared);
  const ghost = world.ghost!;
  const holds = predicateFor(name);
  if (SUPPORTED_CONDITIONS[name] !== 'cluster')
    return { matchesEvent: memoizeByEvent((event) => holds(world, replayEvent(world, ghost, event), args)) };

  const replayIfRelevant = memoizeByEvent((event): SimEvent | null => {
    const simulated = replayEvent(world, ghost, event);
    return (simulated.marks & (EventMark.role | EventMark.vote | EventMark.apply)) === 0 ? null : simulated;
  });
  const matchesStep = ({ before, events }: ModelStep): boolean => {
    const nodes = before.nodes.slice();
    return events.some((event) => {
      nodes[event.after.server.id - 1] = event.after;
      const simulated = replayIfRelevant(event);
      return simulated !== null && holds(withServers(world, nodes), simulated, args);
    });
  };
  return { matchesStep };
}

function memoizeByEvent<Result>(compute: (event: ModelEvent) => Result): (event: ModelEvent) => Result {
  const cache = new Map<number, Result>();
  return (event) => {
    let result = cache.get(event.id);
    if (result === undefined) cache.set(event.id, (result = compute(event)));
    return result;
  };
}
