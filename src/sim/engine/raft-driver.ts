/** One input to one server: asks Raft what it does, then does it: sends, sets timers, writes, applies, answers. */
import type { Fired } from '../../raft/core/reports.ts';
import { step } from '../../raft/index.ts';
import type { Effect, Input } from '../../raft/core/types.ts';
import { checkServer } from '../checks/monitor.ts';
import { closeRequest } from '../clients/connections.ts';
import { issueWrite, sendMessage } from './disk.ts';
import { applyCached, type StateMachine, restoreStateMachine, serializeStateMachine } from '../state/state-machine.ts';
import { transmit } from '../network/network.ts';
import type { DiskWrite, SimNode } from '../state/node.ts';
import { leaseClock } from './server-clock.ts';
import { voteRequestDelay, clearTimer, setTimer } from './timers.ts';
import { CLIENT } from '../state/types.ts';
import type { World } from '../state/world.ts';

/** For so many entries of one event it is told what sessions made of them. */
const MAX_SESSION_REPORTS = 16;

export function stepServer(world: World, node: SimNode, input: Input): void {
  const { server, effects, fired } = step(node.server, input, world.options, leaseClock(world, node));
  node.server = server;
  if (world.ghost !== null && server.persistent.log.change) checkServer(world, world.ghost, node);
  report(world, fired);
  const { applied } = node.machine;
  let durable: DiskWrite | null = null;
  for (const effect of effects) {
    if (effect.type === 'persist') durable = issueWrite(world, node, effect);
    else performEffect(world, node, effect);
  }
  // A disk without latency: the write is durable within the event, and Raft hears of it at once.
  if (durable !== null)
    stepServer(world, node, { type: 'written', write: durable.write, lastIndex: durable.lastIndex });
  if (node.machine.applied !== applied && isLong(world, node)) compactServerLog(world, node, node.machine);
}

function report({ draft }: World, fired: readonly Fired[]): void {
  if (fired.length > 0) draft.fired = draft.fired.length === 0 ? fired : [...draft.fired, ...fired];
}

/** The state machine keeps the log short (diss. §5.1.2): it takes a snapshot whenever so many entries have been applied. */
const isLong = ({ dials: { compactAfter } }: World, { machine, server }: SimNode): boolean =>
  compactAfter > 0 && machine.applied - server.persistent.log.base.index >= compactAfter;

/** What has happened to entries since the event began, or since a snapshot within it, is to be seen before they go. */
export function compactServerLog(world: World, node: SimNode, machine: StateMachine): void {
  const { draft, ghost } = world;
  if (ghost !== null) checkServer(world, ghost, node);
  draft.uncompacted = node.server;
  stepServer(world, node, { type: 'compact', index: machine.applied, data: serializeStateMachine(machine) });
}

/** Everything but writing, which comes first among a step's effects. */
function performEffect(world: World, node: SimNode, effect: Exclude<Effect, { type: 'persist' }>): void {
  switch (effect.type) {
    case 'send': {
      const { to, message, after } = effect;
      if (after <= node.durableWrite) return sendMessage(world, node, to, message);
      const { askWithin } = world.run.options;
      if (askWithin !== undefined && message.type === 'RequestVoteRequest' && hasWrittenLog(node))
        transmit(world, node.id, to, message, voteRequestDelay(world, node, askWithin));
      else node.held.push({ after, to, message, answer: null });
      return;
    }
    case 'setTimer':
      return setTimer(world, node, effect.timer);
    case 'clearTimer':
      return clearTimer(node, effect.timer);
    case 'apply': {
      const expected = node.machine.applied + 1;
      node.machine = applyCached(world.memo, node.machine, effect.entry);
      world.ghost?.applications.push({ entry: effect.entry, content: node.machine.content, expected });
      if (world.results.length === 0) world.firstResult = effect.index;
      world.results.push(node.machine);
      // A restarted server applies its whole log in one event.
      if (world.results.length <= MAX_SESSION_REPORTS) report(world, node.machine.fired);
      return;
    }
    case 'restore':
      node.machine = restoreStateMachine(effect.snapshot);
      return;
    case 'answer': {
      const answer = closeRequest(world, node, effect.request, effect.answer);
      if (effect.after <= node.durableWrite) transmit(world, node.id, CLIENT, answer);
      else node.held.push({ after: effect.after, to: CLIENT, message: null, answer });
    }
  }
}

/**
 * Votes are given to the log that a request names (§5.4.1). If a crash could still take that log, they would elect a
 * server that has less than it said.
 */
const hasWrittenLog = ({ server, durableWrite }: SimNode): boolean => server.volatile.writes.log <= durableWrite;
