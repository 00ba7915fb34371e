/**
 * Turns the conditions of the simulator's "Run until" menu, such as "a leader is elected", into search goals. A target
 * is the goal of a search, together with what the model must track to recognize it. A world is the simulator's
 * complete state, and ghost state is a record of the past that no server can see.
 */
import { predicateFor } from '../../sim/conditions/predicates/index.ts';
import { haveAppliedSameLog } from '../../sim/conditions/predicates/replication.ts';
import { isLeading } from '../engine/predicates.ts';
import { stepServer } from '../engine/server-step.ts';
import { reachesGoal } from '../engine/scripted-steps.ts';
import { NO_GHOST_STATE } from '../engine/commit-ghost.ts';
import type { ModelEvent, SearchGoal, ModelStep } from '../engine/types.ts';
import type { NamedCondition } from '../../sim/conditions/parse.ts';
import { EventMark, type SimEvent, type World } from '../../sim/index.ts';
import { SUPPORTED_CONDITIONS } from '../supported-checks.ts';
import { type SearchTarget, ALREADY_TRUE } from '../search-target.ts';
import { withServers, replayEvent, createReusableWorld } from './reusable-world.ts';

/**
 * Conditions match events, but some also describe a state. If the cluster starts in that state, the answer is "yes".
 */
export function conditionTarget(preparedWorld: World, condition: NamedCondition): SearchTarget {
  return isAlreadyTrue(preparedWorld, condition) ? ALREADY_TRUE : becomesTrueTarget(preparedWorld, condition);
}

function isAlreadyTrue(world: World, { name, args }: NamedCondition): boolean {
  const runningServers = world.nodes.filter(({ status }) => status === 'up').map(({ server }) => server);
  const matchesAnyServer = !args['server'];
  const selectedServers = runningServers.filter(({ id }) => matchesAnyServer || id === args['server']);
  switch (name) {
    case 'twoLeaders':
      return runningServers.filter(isLeading).length > 1;
    case 'termReaches':
      // `durable` is the server's state on disk.
      return world.nodes.some(({ durable }) => durable.currentTerm >= Number(args['term']));
    case 'commits':
      return selectedServers.some(({ volatile }) => volatile.commitIndex >= Number(args['index']));
    case 'applies':
      return selectedServers.some(({ volatile }) => volatile.lastApplied >= Number(args['index']));
    case 'logsAgree':
      return runningServers.length > 0 && haveAppliedSameLog(runningServers);
    default:
      return false;
  }
}

function becomesTrueTarget(preparedWorld: World, condition: NamedCondition): SearchTarget {
  const { name, args } = condition;
  // What the condition needs to observe, such as one server, the whole cluster or messages.
  const scope = SUPPORTED_CONDITIONS[name];
  return {
    ghostObserver: NO_GHOST_STATE,
    goal: goalForCondition(preparedWorld, condition),
    // The search treats servers as interchangeable, except for one that the condition names.
    nonInterchangeableServers: args['server'] ? [Number(args['server'])] : [],
    observesCrashes: scope === 'crashes' || scope === 'cluster',
    observesDeliveries: scope === 'messages',
    observesClientResponses: scope === 'clients',
  };
}

/** Restricts `target` to the runs in which the condition never becomes true. */
export function avoidCondition(target: SearchTarget, preparedWorld: World, condition: NamedCondition): SearchTarget {
  const avoidedTarget = becomesTrueTarget(preparedWorld, condition);
  return {
    ...target,
    excludesStep: (step) => reachesGoal(avoidedTarget.goal, step) || target.excludesStep?.(step) === true,
    nonInterchangeableServers: [
      ...(target.nonInterchangeableServers ?? []),
      ...(avoidedTarget.nonInterchangeableServers ?? []),
    ],
    observesCrashes: Boolean(target.observesCrashes || avoidedTarget.observesCrashes),
    observesClientResponses: Boolean(target.observesClientResponses || avoidedTarget.observesClientResponses),
  };
}

/** `preparedWorld` is the simulator's state at the start of the search. */
function goalForCondition(preparedWorld: World, { name, args }: NamedCondition): SearchGoal<unknown> {
  if (SUPPORTED_CONDITIONS[name] === 'clients') {
    const responsesIn = ({ before, input }: ModelEvent) =>
      stepServer(before.server, input, preparedWorld.options).clientResponses;
    return {
      matchesEvent: memoizeByEvent((event) => responsesIn(event).some(({ answer }) => answer.status === 'applied')),
    };
  }
  const world = createReusableWorld(preparedWorld);
  const ghost = world.ghostState!;
  const isConditionTrue = predicateFor(name);
  if (SUPPORTED_CONDITIONS[name] !== 'cluster')
    return { matchesEvent: memoizeByEvent((event) => isConditionTrue(world, replayEvent(world, ghost, event), args)) };

  const replayIfRelevant = memoizeByEvent((event): SimEvent | null => {
    const simEvent = replayEvent(world, ghost, event);
    // `marks` has a bit for each kind of change that the event caused.
    return (simEvent.marks & (EventMark.roleChange | EventMark.vote | EventMark.apply)) === 0 ? null : simEvent;
  });
  const matchesStep = ({ before, events }: ModelStep): boolean => {
    const nodes = before.nodes.slice();
    return events.some((event) => {
      nodes[event.after.server.id - 1] = event.after;
      const simEvent = replayIfRelevant(event);
      return simEvent !== null && isConditionTrue(withServers(world, nodes), simEvent, args);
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
