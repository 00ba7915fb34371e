/**
 * Passes one input to a server's Raft `step` function and performs the effects: messages, timers, disk writes and
 * applies.
 */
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

/** Session rules are reported for at most this many applied entries per event. */
const MAX_SESSION_REPORTS = 16;

export function stepServer(world: World, node: SimNode, input: Input): void {
  const { server, effects, fired } =
    world.externalStep === null
      ? step(node.server, input, world.options, leaseClock(world, node))
      : world.externalStep(node, input);
  node.server = server;
  // If the log has a configuration entry (`change`), the quorum may change within this event, so check after each step.
  if (world.ghostState !== null && server.persistent.log.change) checkServer(world, world.ghostState, node);
  reportFiredRules(world, fired);
  const { lastApplied: appliedBefore } = node.stateMachine;
  let completedWrite: DiskWrite | null = null;
  for (const effect of effects) {
    if (effect.type === 'persist') completedWrite = issueWrite(world, node, effect);
    else performEffect(world, node, effect);
  }
  // Without disk latency, the write is already durable, so Raft is notified within the same event.
  if (completedWrite !== null)
    stepServer(world, node, { type: 'written', write: completedWrite.write, lastIndex: completedWrite.lastIndex });
  if (node.stateMachine.lastApplied !== appliedBefore && needsSnapshot(world, node))
    compactServerLog(world, node, node.stateMachine);
}

function reportFiredRules({ currentEvent }: World, fired: readonly Fired[]): void {
  if (fired.length > 0)
    currentEvent.firedRules = currentEvent.firedRules.length === 0 ? fired : [...currentEvent.firedRules, ...fired];
}

/** Whether the server has applied `compactAfter` entries since its last snapshot (dissertation §5.1.2). */
const needsSnapshot = ({ settings: { compactAfter } }: World, { stateMachine, server }: SimNode): boolean =>
  compactAfter > 0 && stateMachine.lastApplied - server.persistent.log.base.index >= compactAfter;

/**
 * Takes a snapshot of `machine`. The safety checks run first, because they need the entries that are about to be
 * discarded.
 */
export function compactServerLog(world: World, node: SimNode, machine: StateMachine): void {
  const { currentEvent, ghostState } = world;
  if (ghostState !== null) checkServer(world, ghostState, node);
  currentEvent.beforeCompaction = node.server;
  stepServer(world, node, { type: 'compact', index: machine.lastApplied, data: serializeStateMachine(machine) });
}

/** Performs any effect except `persist`, which `stepServer` handles itself. */
function performEffect(world: World, node: SimNode, effect: Exclude<Effect, { type: 'persist' }>): void {
  switch (effect.type) {
    case 'send': {
      const { to, message, after: requiredWrite } = effect;
      if (requiredWrite <= node.lastDurableWriteId) return sendMessage(world, node, to, message);
      // With `askWithin`, RequestVote is sent within that time instead of waiting for the new term to be on disk.
      const { askWithin } = world.run.options;
      if (askWithin !== undefined && message.type === 'RequestVoteRequest' && hasWrittenLog(node))
        transmit(world, node.id, to, message, voteRequestDelay(world, node, askWithin));
      else node.sendsAwaitingDisk.push({ requiredWriteId: requiredWrite, to, message, response: null });
      return;
    }
    case 'setTimer':
      return setTimer(world, node, effect.timer);
    case 'clearTimer':
      return clearTimer(node, effect.timer);
    case 'apply': {
      const expectedIndex = node.stateMachine.lastApplied + 1;
      node.stateMachine = applyCached(world.applyCache, node.stateMachine, effect.entry);
      world.ghostState?.uncheckedApplications.push({
        entry: effect.entry,
        stateHash: node.stateMachine.contentHash,
        expectedIndex,
      });
      if (world.applyResults.length === 0) world.firstResultIndex = effect.index;
      world.applyResults.push(node.stateMachine);
      // A restarted server applies its whole log in one event.
      if (world.applyResults.length <= MAX_SESSION_REPORTS) reportFiredRules(world, node.stateMachine.firedRules);
      return;
    }
    case 'restore':
      node.stateMachine = restoreStateMachine(effect.snapshot);
      return;
    case 'answer': {
      const response = closeRequest(world, node, effect.request, effect.answer);
      if (effect.after <= node.lastDurableWriteId) transmit(world, node.id, CLIENT, response);
      else node.sendsAwaitingDisk.push({ requiredWriteId: effect.after, to: CLIENT, message: null, response });
    }
  }
}

/**
 * Whether the server's log is durable. Votes are granted for the log that RequestVote describes (§5.4.1). If a crash
 * could still lose part of that log, they could elect a server that no longer has it.
 */
const hasWrittenLog = ({ server, lastDurableWriteId }: SimNode): boolean =>
  // `writes.log` is the id of the disk write that contains the current log.
  server.volatile.writes.log <= lastDurableWriteId;
