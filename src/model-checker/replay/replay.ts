/** The steps of a search as commands of the simulator. They are carried out as they are made, and both must agree. */
import { PLACEHOLDER_WRITE } from '../engine/actions.ts';
import type { ModelMessage } from '../engine/choice.ts';
import { stepServer, isRepeatedByHeartbeat } from '../engine/server-step.ts';
import { HEARTBEAT } from '../engine/heartbeat-rounds.ts';
import type { ModelEvent, ModelStep } from '../engine/types.ts';
import { lastIndex, lastTerm, type Options, type Server } from '../../raft/index.ts';
import { clientHistory } from '../../sim/clients/client-history.ts';
import { MAX_CLIENTS } from '../../sim/settings/settings.ts';
import type { Moment } from '../../history/index.ts';
import { type CommandArgs, forkWorld, nodeOf, type SimEvent, type World } from '../../sim/index.ts';
import { applyManualCommand, type PreparedWorld } from './manual-world.ts';
import { findDecisiveStep } from './decisive-step.ts';
import { createMessageMap, type MessageMap, type MessageUse } from './message-map.ts';
import { describeStep } from './step-text.ts';
import type { WitnessRun, WitnessStep } from '../types.ts';

export interface FinalMessages {
  /** What is to be in flight still. */
  readonly kept?: readonly ModelMessage[];
  /** Nothing else is. Otherwise what the last step sends stays, so that the run ends with what it is to show. */
  readonly only?: boolean;
}

export function replaySteps(
  prepared: PreparedWorld,
  run: readonly ModelStep[],
  { kept = [], only = false }: FinalMessages = {},
): WitnessRun {
  const world = forkWorld(prepared.world);
  const post = createMessageMap(world);
  /** By event, what is still to come. */
  const uses = run.flatMap((taken) => taken.events.map((event) => usesOf(event, taken, world.options)));
  uses.push(kept.map((flight) => ({ flight, arrives: true })));
  if (run.length > 0) post.dropNeedless(uses.flat());
  const prepare = world.run.commands.slice(prepared.commandsBefore);
  const start = momentIn(world);
  const events: SimEvent[][] = [];
  const steps = run.map((taken): WitnessStep => {
    const first = world.nextCommand;
    events.push(
      taken.events.flatMap((event) => {
        uses.shift();
        return isNeedless(event, taken, post) ? [] : play(world, post, event, uses.flat());
      }),
    );
    if (only || taken !== run.at(-1)) post.dropNeedless(uses.flat());
    return { ...describeStep(taken, world.options), commands: world.run.commands.slice(first), end: momentIn(world) };
  });
  return { run: world.run, prepare, start, steps, decisive: findDecisiveStep(events) };
}

const momentIn = ({ events, now }: World): Moment => ({ events, now });

function usesOf({ input, before }: ModelEvent, { choice }: ModelStep, options: Options): MessageUse[] {
  if (input === HEARTBEAT && 'flight' in choice) return [{ flight: choice.flight, arrives: false }];
  const { server, sent } = stepServer(before.server, input, options);
  const sure = sent
    .filter((flight) => !isRepeatedByHeartbeat(flight, server))
    .map((flight) => ({ flight, arrives: false }));
  if (input.type !== 'message') return sure;
  return [{ flight: { from: input.from, to: server.id, message: input.message }, arrives: true }, ...sure];
}

/** A heartbeat that would only send again what is in flight. */
const isNeedless = ({ input, before, after }: ModelEvent, { choice }: ModelStep, post: MessageMap): boolean =>
  input === HEARTBEAT && before === after && 'flight' in choice && post.holds(choice.flight);

function play(world: World, post: MessageMap, event: ModelEvent, later: readonly MessageUse[]): SimEvent {
  const { input, before, after } = event;
  const { sent, clientResponses } = stepServer(before.server, input, world.options);
  const played = commandFor(world, post, event, later);
  post.note(played, sent);
  const [found, simulated] = [after.server, nodeOf(world, after.server.id).server].map(outline);
  if (found !== simulated)
    throw new Error(`The model checker reached ${found}, but the simulator reached ${simulated}.`);
  const reads = clientResponses.some(({ answer }) => answer.status === 'read');
  for (const { id, sentBy, body } of world.held.slice()) {
    const status = sentBy === played.id && body.type === 'ClientAnswer' ? body.answer.status : null;
    if (status === 'applied' || (status === 'read' && reads)) applyManualCommand(world, 'deliver', { message: id });
  }
  return played;
}

const outline = ({ id, persistent: { currentTerm, votedFor, log }, volatile: { role, commitIndex } }: Server): string =>
  JSON.stringify({ id, role: role.name, currentTerm, votedFor, commitIndex, last: [lastIndex(log), lastTerm(log)] });

/** Returns the event in which the server takes the input. */
function commandFor(
  world: World,
  post: MessageMap,
  { input, before }: ModelEvent,
  later: readonly MessageUse[],
): SimEvent {
  const server = before.server.id;
  const ask = (name: 'write' | 'read', args: CommandArgs) =>
    applyManualCommand(world, 'deliver', {
      message: applyManualCommand(world, name, { ...args, target: server }).firstSent,
    });
  switch (input.type) {
    case 'message':
      return post.deliver({ from: input.from, to: server, message: input.message }, later);
    case 'timeout': {
      if (input.timer !== 'election') return applyManualCommand(world, input.timer, { server });
      const checks = before.server.volatile.role.name === 'leader' && world.options.checkQuorum === true;
      return applyManualCommand(world, checks ? 'checkQuorum' : 'timeout', { server });
    }
    case 'clientRequest':
      return ask('write', { ...PLACEHOLDER_WRITE, value: freshValue(world) });
    case 'read':
      // A new client has seen nothing that could protect it (RI-6).
      return ask('read', {
        key: PLACEHOLDER_WRITE.key,
        way: input.way,
        client: Math.min(world.clients.all.length + 1, MAX_CLIENTS),
      });
    case 'transfer':
      return applyManualCommand(world, 'transfer', { server, to: input.to });
    case 'changeMembers':
      return applyManualCommand(world, 'changeMembers', {
        voters: input.voters,
        learners: input.learners,
        leader: server,
      });
    case 'compact':
    case 'crash':
      return applyManualCommand(world, input.type, { server });
    default:
      if (!before.down) applyManualCommand(world, 'crash', { server });
      return applyManualCommand(world, 'restart', { server });
  }
}

/** Each as long as the value that the search writes, so that a snapshot is cut into the same parts. */
const VALUES = [...'123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'];

function freshValue(world: World): string {
  const written = new Set(clientHistory(world).recorded.map((operation) => operation.op === 'put' && operation.value));
  return VALUES.find((value) => !written.has(value)) ?? PLACEHOLDER_WRITE.value;
}
