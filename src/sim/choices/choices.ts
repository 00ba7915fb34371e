/**
 * Lists what can happen next (message deliveries, disk writes and timeouts), with the commands that make each happen.
 * Under the manual clock, nothing happens until the user picks one of these choices. Client timeouts are not listed,
 * because no command triggers them, and they don't occur under the manual clock.
 */
import { commandRejection } from '../command-handlers/execution.ts';
import type { TypedCommand } from '../commands/index.ts';
import { messagesInFlight } from '../network/network.ts';
import type { Envelope } from '../state/envelope.ts';
import type { ServerId, TimerKind } from '../../raft/core/types.ts';
import type { SimNode } from '../state/node.ts';
import { timerOf, TIMERS } from '../engine/timers.ts';
import type { MessageId, Micros } from '../state/types.ts';
import type { World } from '../state/world.ts';

/** The maximum number of choices. A longer list would be too long to read. */
export const MAX_CHOICES = 100;

/** Something that can happen next, with the commands that make it happen. */
export interface EnabledChoice {
  readonly subject: ChoiceSubject;
  /** The default command comes first: deliver, then drop; complete the write, then crash. */
  readonly commands: readonly TypedCommand[];
  /** When it would happen by itself; Infinity if it never will (the user holds the message back, or the clock is manual). */
  readonly dueAt: Micros;
}
export type ChoiceSubject =
  | { readonly kind: 'message'; readonly message: MessageId }
  | { readonly kind: 'write'; readonly server: ServerId; readonly lastIndex: number }
  /** Timers keep their deadlines under the manual clock, so `fractionRemaining` is valid there too. */
  | {
      readonly kind: 'timer';
      readonly server: ServerId;
      readonly timer: TimerKind;
      readonly fractionRemaining: number;
    };

/**
 * Messages by arrival time (by id if they have none), then disk writes and timers by due time. If there are more than
 * `MAX_CHOICES`, the messages that arrive last are omitted.
 */
export function enabledChoices(world: World): readonly EnabledChoice[] {
  const writesAndTimers = [...writeChoices(world), ...timerChoices(world)];
  const maxMessages = Math.max(MAX_CHOICES / 2, MAX_CHOICES - writesAndTimers.length);
  return [...messageChoices(world).slice(0, maxMessages), ...writesAndTimers].slice(0, MAX_CHOICES);
}

function messageChoices(world: World): EnabledChoice[] {
  return messagesInFlight(world)
    .sort((a, b) => compareTimes(a.deliverAt, b.deliverAt) || a.id - b.id)
    .map(({ id: message, deliverAt }: Envelope) => ({
      subject: { kind: 'message', message },
      commands: [
        { name: 'deliver', args: { message } },
        { name: 'drop', args: { message } },
      ],
      dueAt: deliverAt,
    }));
}

/** Each disk finishes its oldest write first. A write fails only together with its server. */
function writeChoices({ nodes, isClockManual }: World): EnabledChoice[] {
  return nodes
    .filter((node) => node.pendingWrites.length > 0)
    .sort((a, b) => a.pendingWrites[0]!.dueAt - b.pendingWrites[0]!.dueAt || a.oldestWriteSeq - b.oldestWriteSeq)
    .map(({ id: server, pendingWrites: [write] }) => ({
      subject: { kind: 'write', server, lastIndex: write!.lastIndex },
      commands: [
        { name: 'completeWrite', args: { server } },
        { name: 'crash', args: { server } },
      ],
      dueAt: isClockManual ? Infinity : write!.dueAt,
    }));
}

type TimerCommand = 'timeout' | 'checkQuorum' | 'heartbeat' | 'expireMinTimeout';

function timerChoices(world: World): EnabledChoice[] {
  return world.nodes
    .flatMap((node) =>
      TIMERS.map((kind) => ({ node, kind, command: timerCommand(world, node, kind), timer: timerOf(node, kind) })),
    )
    .filter(({ node, command, timer }) => timer.deadline !== Infinity && canFire(world, node, command))
    .sort((a, b) => a.timer.deadline - b.timer.deadline || a.timer.seq - b.timer.seq)
    .map(({ node: { id: server }, kind, command, timer: { deadline, setAt } }) => ({
      subject: { kind: 'timer', server, timer: kind, fractionRemaining: fractionRemaining(world.now, setAt, deadline) },
      commands: [{ name: command, args: { server } }],
      dueAt: world.isClockManual ? Infinity : deadline,
    }));
}

/** A leader's election timer doesn't start an election. It aborts a leadership transfer or triggers CheckQuorum. */
function timerCommand({ options }: World, { server }: SimNode, kind: TimerKind): TimerCommand {
  if (kind === 'heartbeat') return 'heartbeat';
  if (kind === 'minElection') return 'expireMinTimeout';
  return server.volatile.role.name === 'leader' && options.checkQuorum === true ? 'checkQuorum' : 'timeout';
}

const canFire = (world: World, { id }: SimNode, command: TimerCommand): boolean =>
  commandRejection(world, command, { server: id }) === null;

function fractionRemaining(now: Micros, setAt: Micros, deadline: Micros): number {
  return deadline <= now ? 0 : (deadline - now) / (deadline - setAt);
}

/** Compares two times. Subtracting them would give NaN if both are Infinity. */
const compareTimes = (a: Micros, b: Micros): number => (a < b ? -1 : a > b ? 1 : 0);
