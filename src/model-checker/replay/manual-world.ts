/**
 * Puts a world under the manual clock, so that it does exactly what a model checker search chooses. In that mode, no
 * timer fires and no message arrives except by a command.
 */
import type { ServerId } from '#raft/index.ts';
import { INTERRUPTION } from '#sim/commands/step.ts';
import { stepContaining } from '#sim/state/world.ts';
import { serverNames } from '#sim/util/english.ts';
import {
  advanceTo,
  CLIENT,
  type CommandInput,
  type CommandName,
  commandRejection,
  createWorld,
  executeCommand,
  forkWorld,
  MANUAL_STEP_TIME,
  nodeOf,
  type Run,
  type SimEvent,
  processNextEvent,
  type World,
} from '#sim/index.ts';

export interface PreparedWorld {
  readonly world: World;
  /** One sentence for each simplification that the user should know about. */
  readonly assumptions: readonly string[];
}

/** Returns the world after the run's last command, once all servers have booted. */
export function worldAfterLastUserAction(run: Run): World {
  const world = createWorld(run);
  while (world.nextCommandIndex < run.commands.length || world.nodes.some(({ hasBooted }) => !hasBooted))
    processNextEvent(world);
  return world;
}

/** Issues a command `MANUAL_STEP_TIME` after the previous one, and processes the events that it causes immediately. */
export function applyManualCommand<Name extends CommandName>(
  world: World,
  name: Name,
  args: CommandInput<Name>,
): SimEvent {
  // Dropping a message takes no time, so that the steps are evenly spaced on the timeline.
  if (world.isClockManual && name !== 'drop') advanceTo(world, world.now + MANUAL_STEP_TIME);
  const event = executeCommand(world, name, args);
  if (event.rejection !== null)
    throw new Error(`The simulator rejected a step from the model checker: ${event.rejection.reason}`);
  advanceTo(world, world.now);
  return event;
}

/**
 * Returns a copy of the world without the features that a search doesn't model: time, cut links, pauses, slow disks and
 * sessions. Also crashes `downServers`.
 */
export function simplifyWorldForSearch(originalWorld: World, downServers: readonly ServerId[] = []): PreparedWorld {
  const world = forkWorld(originalWorld);
  world.run = { ...world.run, commands: world.run.commands.slice(0, world.nextCommandIndex) };
  const assumptions: string[] = [];
  // Otherwise the search's commands would count as a part of the step that it starts in.
  if (stepContaining(world, world.nextCommandIndex) !== undefined) executeCommand(world, 'step', INTERRUPTION);
  if (world.isClockManual) advanceTo(world, world.now);
  else applyManualCommand(world, 'setClock', { clock: 'manual' });
  // Healing adds no assumption, because the search can drop any message anyway.
  if (commandRejection(world, 'healAll', {}) === null) applyManualCommand(world, 'healAll', {});
  if (world.settings.compactAfter > 0) {
    applyManualCommand(world, 'changeSetting', { setting: 'compactAfter', value: 0 });
    assumptions.push(
      'Automatic log compaction is turned off, so the search bounds determine how many snapshots the servers can take.',
    );
  }
  if (world.settings.diskLatency > 0 || world.nodes.some(({ pendingWrites }) => pendingWrites.length > 0)) {
    if (world.settings.diskLatency > 0)
      applyManualCommand(world, 'changeSetting', { setting: 'diskLatency', value: 0 });
    for (const node of world.nodes)
      while (node.pendingWrites.length > 0) applyManualCommand(world, 'completeWrite', { server: node.id });
    assumptions.push('Pending disk writes finish before the first step, and later disk writes take no time.');
  }
  const pausedNodes = world.nodes.filter(({ status }) => status === 'paused');
  const serversWithQueuedEvents = pausedNodes.filter(({ inbox }) => inbox.length > 0).map(({ id }) => id);
  for (const { id } of pausedNodes) applyManualCommand(world, 'resume', { server: id });
  if (serversWithQueuedEvents.length > 0)
    assumptions.push(
      `Events that were queued at ${serverNames(serversWithQueuedEvents)} during the pause are processed before the first step.`,
    );
  for (const server of downServers)
    if (nodeOf(world, server).status !== 'down') applyManualCommand(world, 'crash', { server });
  if (world.options.sessions === true) {
    applyManualCommand(world, 'setOption', { option: 'sessions', state: 'off' });
    assumptions.push('Client sessions are turned off.');
  }
  const hasPendingReads = world.nodes.some(
    ({ status, server }) => status === 'up' && server.volatile.reads !== undefined,
  );
  if (hasPendingReads || world.heldMessages.some(({ from, to }) => from === CLIENT || to === CLIENT)) {
    assumptions.push('Pending reads and client messages that are in flight at the start are dropped.');
  }
  return { world, assumptions };
}
