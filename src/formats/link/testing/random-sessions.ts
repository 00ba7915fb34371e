/** Runs as a person makes them with the page: playing, pausing, stepping, acting on what is there. */
import {
  issueOnBranch,
  advance,
  type Branches,
  createBranches,
  createHistory,
  endMoment,
  type History,
  issueCommand,
  serializeBranches,
  currentMoment,
  shownHistory,
  seekTime,
  stepEvent,
} from '../../../history/index.ts';
import { defaultRun, messagesInFlight, type Run } from '../../../sim/index.ts';
import { createRandomSource, type RandomSource } from '../../../sim/random-runs/random-source.ts';
import { SECOND } from '../../../sim/util/time.ts';
import type { LinkViewState, SharedRun } from '../types.ts';

/** One press of a key or a button: some while the run plays, most while it is paused, a few right after one another. */
export function randomSession(seed: number, interventions: number, run: Run = defaultRun(seed)): History {
  const dice = createRandomSource(seed);
  const history = createHistory(run);
  advance(history, SECOND);
  const done = () => history.world.run.commands.length;
  while (done() < interventions) {
    // While it plays an act falls on a picture, between events; a step ends at an event.
    if (dice(2) > 0) advance(history, history.world.now + dice(1 << (10 + dice(11))));
    for (let steps = dice(3); steps > 0; steps--) stepEvent(history);
    intervene(history, dice);
  }
  return history;
}

function intervene(history: History, dice: RandomSource): void {
  const { world } = history;
  const server = 1 + dice(world.nodes.length - 1);
  const message = messagesInFlight(world)[dice(4)]?.id;
  const down = world.nodes.find(({ status }) => status === 'down');
  const cut = world.cut.some((one) => one === 1);
  const value = String(1 + world.run.commands.length);
  const kind = dice(9);
  if (kind < 3) issueCommand(history, 'write', { op: 'set', key: 'xyz'[dice(2)]!, value, target: 0 });
  else if (kind === 3 && down) issueCommand(history, 'restart', { server: down.id });
  else if (kind === 3) issueCommand(history, 'crash', { server });
  else if (kind === 4 && cut) issueCommand(history, 'healAll', {});
  else if (kind === 4) issueCommand(history, 'partition', { sides: sides(world.nodes.length, dice) });
  else if (kind === 5) issueCommand(history, 'timeout', { server });
  else if (kind === 6) issueCommand(history, 'setDial', { dial: 'latency', value: 500 * (1 + dice(60)) });
  else if (message === undefined) issueCommand(history, 'heartbeat', { server });
  else if (kind === 7) issueCommand(history, 'drop', { message });
  else if (kind === 8) issueCommand(history, 'delay', { message, by: 80_000 });
  else issueCommand(history, 'hold', { message });
}

function sides(servers: number, dice: RandomSource): number[][] {
  const first = 1 + dice(servers - 2);
  const ids = Array.from({ length: servers }, (_, i) => i + 1);
  return [ids.slice(0, first), ids.slice(first)];
}

export function toSharedRun(history: History, look: LinkViewState = {}, title = ''): SharedRun {
  return {
    run: history.end.run,
    branches: null,
    moment: currentMoment(history),
    end: endMoment(history),
    look,
    title,
  };
}

/** Goes back a few times and does something else there. */
export function branchedSession(seed: number, interventions: number, forks: number): SharedRun {
  const branches: Branches = createBranches(randomSession(seed, interventions));
  const dice = createRandomSource(seed + 1);
  for (let fork = 0; fork < forks; fork++) {
    const line = shownHistory(branches);
    seekTime(line, dice(line.end.now));
    issueOnBranch(branches, 'crash', { server: 1 + dice(4) });
    advance(shownHistory(branches), shownHistory(branches).world.now + dice(SECOND));
    issueOnBranch(branches, 'write', { op: 'set', key: 'x', value: String(fork), target: 0 });
    advance(shownHistory(branches), shownHistory(branches).world.now + SECOND);
  }
  return { ...toSharedRun(shownHistory(branches)), branches: serializeBranches(branches) };
}
