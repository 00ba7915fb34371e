/**
 * What can happen next, as commands that make it happen. Of a clock that runs these are the events that the queue holds
 * and a client's patience, which no command ends; of a manual clock, all there is.
 */
import { MANUAL_STEP_TIME } from '../util/time.ts';
import { commandRejection, executeCommand } from '../command-handlers/execution.ts';
import { describeEvent } from '../../history/describe/event-row.ts';
import { messagesInFlight } from '../network/network.ts';
import type { Envelope } from '../state/envelope.ts';
import type { TimerKind } from '../../raft/core/types.ts';
import type { SimNode } from '../state/node.ts';
import { advanceTo } from '../event-loop.ts';
import { timerOf, TIMERS } from '../engine/timers.ts';
import { toArray } from '../util/append-only-list.ts';
import type { EventRow, Micros } from '../state/types.ts';
import { forkWorld, type World } from '../state/world.ts';
import type { NextEventChoice } from './types.ts';

/** More are not told: nobody reads them. */
export const MAX_CHOICES = 100;

/** A choice before it has been tried. */
export type EnabledChoice = Omit<NextEventChoice, 'then'>;

/** Messages by arrival, or by number while they are held; then disk writes and timers, each by due time. */
export function listChoices(world: World): readonly NextEventChoice[] {
  const trial = forkWorld(world);
  // What the run still holds is not to happen first, when its present lies in the past of what is known.
  trial.run = { ...world.run, commands: [] };
  trial.nextCommand = 0;
  return enabledChoices(world).map((choice) => ({ ...choice, then: outcomeOf(trial, choice) }));
}

/** At most `MOST_CHOICES`; where there are more, messages of late arrival give way. */
export function enabledChoices(world: World): readonly EnabledChoice[] {
  const others = [...writes(world), ...timers(world)];
  const room = Math.max(MAX_CHOICES / 2, MAX_CHOICES - others.length);
  return [...messages(world).slice(0, room), ...others].slice(0, MAX_CHOICES);
}

function messages(world: World): EnabledChoice[] {
  return messagesInFlight(world)
    .sort((a, b) => order(a.deliverAt, b.deliverAt) || a.id - b.id)
    .map(({ id: message, deliverAt }: Envelope) => ({
      what: { kind: 'message', message },
      acts: [
        { name: 'deliver', args: { message } },
        { name: 'drop', args: { message } },
      ],
      dueAt: deliverAt,
    }));
}

/** Each disk finishes its oldest write first. A write fails only together with its server. */
function writes({ nodes, manual }: World): EnabledChoice[] {
  return nodes
    .filter((node) => node.writes.length > 0)
    .sort((a, b) => a.writes[0]!.dueAt - b.writes[0]!.dueAt || a.writeSeq - b.writeSeq)
    .map(({ id: server, writes: [write] }) => ({
      what: { kind: 'write', server, lastIndex: write!.lastIndex },
      acts: [
        { name: 'completeWrite', args: { server } },
        { name: 'crash', args: { server } },
      ],
      dueAt: manual ? Infinity : write!.dueAt,
    }));
}

function timers(world: World): EnabledChoice[] {
  return world.nodes
    .flatMap((node) =>
      TIMERS.map((kind) => ({ node, kind, act: actOf(world, node, kind), timer: timerOf(node, kind) })),
    )
    .filter(({ node, act, timer }) => timer.deadline !== Infinity && canFire(world, node, act))
    .sort((a, b) => a.timer.deadline - b.timer.deadline || a.timer.seq - b.timer.seq)
    .map(({ node: { id: server }, kind, act, timer: { deadline, setAt } }) => ({
      what: { kind: 'timer', server, timer: kind, share: shareLeft(world.now, setAt, deadline) },
      acts: [{ name: act, args: { server } }],
      dueAt: world.manual ? Infinity : deadline,
    }));
}

/** A leader's election timer starts no election: it ends a transfer (LT-4), and has the quorum checked (CQ-1). */
function actOf({ options }: World, { server }: SimNode, kind: TimerKind): string {
  if (kind !== 'election') return kind;
  return server.volatile.role.name === 'leader' && options.checkQuorum === true ? 'checkQuorum' : 'timeout';
}

const canFire = (world: World, { id }: SimNode, act: string): boolean =>
  commandRejection(world, act, { server: id }) === null;

function shareLeft(now: Micros, setAt: Micros, deadline: Micros): number {
  return deadline <= now ? 0 : (deadline - now) / (deadline - setAt);
}

/** Infinity is as late as infinity, which a difference does not say. */
const order = (a: Micros, b: Micros): number => (a < b ? -1 : a > b ? 1 : 0);

/** What the usual act would bring about, tried on a copy. */
function outcomeOf(trial: World, { acts: [usual] }: EnabledChoice): EventRow {
  const world = forkWorld(trial);
  if (world.manual) advanceTo(world, world.now + MANUAL_STEP_TIME);
  const event = executeCommand(world, usual!.name, usual!.args);
  return describeEvent(
    event,
    toArray(world.violations).filter((violation) => violation.event === event.id),
  );
}
