/** The conditions of "Run until", asked of the steps of a search. */
import { leads } from '../../explorer/facts.ts';
import { feed } from '../../explorer/feed.ts';
import { shows } from '../../explorer/follow.ts';
import { NO_GHOST } from '../../explorer/known.ts';
import type { Event, Goal, Taken } from '../../explorer/types.ts';
import { conditionNamed } from '../../sim/conditions/index.ts';
import { haveAppliedSameLog } from '../../sim/conditions/logs-agree.ts';
import type { NamedCondition } from '../../sim/conditions/parse.ts';
import { Mark, type SimEvent, type World } from '../../sim/index.ts';
import { LOOKS_AT } from '../judged.ts';
import { type Aim, ALREADY_TRUE } from './aim.ts';
import { posed, retake, standInFor } from './stand-in.ts';

/** Conditions report changes, but some describe a state. A start that is already in that state answers "yes". */
export function isOrComesTrue(prepared: World, condition: NamedCondition): Aim {
  return isAlreadyTrue(prepared, condition) ? ALREADY_TRUE : comesTrue(prepared, condition);
}

function isAlreadyTrue(world: World, { name, args }: NamedCondition): boolean {
  const running = world.nodes.filter(({ status }) => status === 'up').map(({ server }) => server);
  const named = running.filter(({ id }) => !args['server'] || id === args['server']);
  switch (name) {
    case 'twoLeaders':
      return running.filter(leads).length > 1;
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

function comesTrue(prepared: World, condition: NamedCondition): Aim {
  const { name, args } = condition;
  const looksAt = LOOKS_AT[name];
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
export function avoiding(aim: Aim, prepared: World, condition: NamedCondition): Aim {
  const avoided = comesTrue(prepared, condition);
  return {
    ...aim,
    avoids: (taken) => shows(avoided.goal, taken) || aim.avoids?.(taken) === true,
    named: [...(aim.named ?? []), ...(avoided.named ?? [])],
    seesCrashes: Boolean(aim.seesCrashes || avoided.seesCrashes),
    seesClients: Boolean(aim.seesClients || avoided.seesClients),
  };
}

function goalOf(prepared: World, { name, args }: NamedCondition): Goal<unknown> {
  if (LOOKS_AT[name] === 'clients') {
    const toldIn = ({ before, input }: Event) => feed(before.server, input, prepared.options).told;
    return { happens: once((event) => toldIn(event).some(({ answer }) => answer.status === 'applied')) };
  }
  const world = standInFor(prepared);
  const ghost = world.ghost!;
  const { holds } = conditionNamed(name)!;
  if (LOOKS_AT[name] !== 'cluster')
    return { happens: once((event) => holds(world, retake(world, ghost, event), args)) };

  const retaken = once((event): SimEvent | null => {
    const simulated = retake(world, ghost, event);
    return (simulated.marks & (Mark.role | Mark.vote | Mark.apply)) === 0 ? null : simulated;
  });
  const is = ({ before, events }: Taken): boolean => {
    const nodes = before.nodes.slice();
    return events.some((event) => {
      nodes[event.after.server.id - 1] = event.after;
      const simulated = retaken(event);
      return simulated !== null && holds(posed(world, nodes), simulated, args);
    });
  };
  return { is };
}

function once<Answer>(ask: (event: Event) => Answer): (event: Event) => Answer {
  const known = new Map<number, Answer>();
  return (event) => {
    let answer = known.get(event.id);
    if (answer === undefined) known.set(event.id, (answer = ask(event)));
    return answer;
  };
}
