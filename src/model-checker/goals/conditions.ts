/** The conditions of "Run until", asked of the steps of a search. */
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

/** Conditions report changes, but some describe a state. A start that is already in that state answers "yes". */
export function conditionTarget(prepared: World, condition: NamedCondition): SearchTarget {
  return isAlreadyTrue(prepared, condition) ? ALREADY_TRUE : comesTrue(prepared, condition);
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

function comesTrue(prepared: World, condition: NamedCondition): SearchTarget {
  const { name, args } = condition;
  const looksAt = SUPPORTED_CONDITIONS[name];
  return {
    observer: NO_GHOST,
    goal: goalOf(prepared, condition),
    named: args['server'] ? [Number(args['server'])] : [],
    seesCrashes: looksAt === 'crashes' || looksAt === 'cluster',
    seesMessages: looksAt === 'messages',
    seesClients: looksAt === 'clients',
  };
}

/** The same aim, for the runs in which a condition does not come true. */
export function avoidCondition(target: SearchTarget, prepared: World, condition: NamedCondition): SearchTarget {
  const avoided = comesTrue(prepared, condition);
  return {
    ...target,
    avoids: (taken) => reachesGoal(avoided.goal, taken) || target.avoids?.(taken) === true,
    named: [...(target.named ?? []), ...(avoided.named ?? [])],
    seesCrashes: Boolean(target.seesCrashes || avoided.seesCrashes),
    seesClients: Boolean(target.seesClients || avoided.seesClients),
  };
}

function goalOf(prepared: World, { name, args }: NamedCondition): SearchGoal<unknown> {
  if (SUPPORTED_CONDITIONS[name] === 'clients') {
    const toldIn = ({ before, input }: ModelEvent) =>
      stepServer(before.server, input, prepared.options).clientResponses;
    return { matchesEvent: once((event) => toldIn(event).some(({ answer }) => answer.status === 'applied')) };
  }
  const world = createProxyWorld(prepared);
  const ghost = world.ghost!;
  const holds = predicateFor(name);
  if (SUPPORTED_CONDITIONS[name] !== 'cluster')
    return { matchesEvent: once((event) => holds(world, replayEvent(world, ghost, event), args)) };

  const retaken = once((event): SimEvent | null => {
    const simulated = replayEvent(world, ghost, event);
    return (simulated.marks & (EventMark.role | EventMark.vote | EventMark.apply)) === 0 ? null : simulated;
  });
  const is = ({ before, events }: ModelStep): boolean => {
    const nodes = before.nodes.slice();
    return events.some((event) => {
      nodes[event.after.server.id - 1] = event.after;
      const simulated = retaken(event);
      return simulated !== null && holds(withServers(world, nodes), simulated, args);
    });
  };
  return { matchesStep: is };
}

function once<Answer>(ask: (event: ModelEvent) => Answer): (event: ModelEvent) => Answer {
  const known = new Map<number, Answer>();
  return (event) => {
    let answer = known.get(event.id);
    if (answer === undefined) known.set(event.id, (answer = ask(event)));
    return answer;
  };
}
