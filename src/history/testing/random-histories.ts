/** Recorded runs with random commands. */
import { healAllFaults } from '../../sim/random-runs/liveness.ts';
import { maybeResumeClock, randomArgs, randomCommand } from '../../sim/random-runs/random-commands.ts';
import { createRandomSource } from '../../sim/random-runs/random-source.ts';
import { MS } from '../../sim/util/time.ts';
import { advance, createHistory, type History, issueCommand } from '../index.ts';
import {
  type CommandCall,
  type CommandInput,
  messagesInFlight,
  randomChoice,
  type RunOptions,
} from '../../sim/index.ts';

import { runWith } from '../../sim/testing/fixtures.ts';

/** A history in which the user has done `acts` random things, and has healed everything in the end. */
export function busyHistory(seed: number, acts = 60, options: Partial<RunOptions> = {}): History {
  const dice = createRandomSource(seed);
  const run = runWith({ diskLatency: dice(1) * 5 * MS }, 1 + dice(4), seed);
  const dials = { ...run.options.dials, ...options.dials };
  const history = createHistory({ ...run, options: { ...run.options, ...options, dials } });
  for (let i = 0; i < acts; i++) {
    advance(history, history.world.now + dice(100 * MS));
    const definition = randomCommand(dice);
    issueCommand(history, definition.id, randomArgs(history.world, definition, dice));
    maybeResumeClock(history.world, dice, (name, args) => {
      issueCommand(history, name, args);
    });
  }
  healAllFaults(history.world, (name, args) => {
    issueCommand(history, name, args);
  });
  return history;
}

/** Logs to start with; an entry of one term at one index is the same wherever it is. */
const STARTS = [
  [[1], [1], [1], [1], [1]],
  [[1, 2], [1, 2], [1], [1], [1, 3]],
  [[1, 1, 2], [1, 1, 2], [1, 1], [1], [1, 3]],
] as const;

/**
 * A life of three or five servers in which leaders change often and clients write little, so that much is inherited and
 * waits; under both clocks, with links that are cut one way; every fourth beyond Figure 2. `watch` looks after every step; `lose`: what a disk loses
 * in a restart.
 */
export function simulateLeaderChurn(
  seed: number,
  watch: (history: History) => void,
  steps = 40,
  lose: CommandInput<'restart'>['lose'] = 'none',
): void {
  const dice = createRandomSource(seed);
  const servers = 3 + 2 * (seed % 2);
  const logs = STARTS[dice(STARTS.length - 1)]!;
  const dials = { diskLatency: [0, 0, 4, 100][dice(3)]! * MS, loss: dice(1) * dice(150) };
  const beyond = seed % 4 === 0;
  const run = runWith({ ...dials, compactAfter: beyond ? 2 : 0 }, servers, seed);
  const options = beyond ? { preVote: seed % 8 === 0, checkQuorum: seed % 3 === 0, stickiness: seed % 5 > 1 } : {};
  const history = createHistory({
    ...run,
    options: { ...run.options, ...options, noop: false },
    clock: dice(1) === 0 ? 'manual' : 'auto',
    initial: logs.slice(0, servers).map((log, i) => ({ id: i + 1, currentTerm: 3, votedFor: 0, log })),
  });
  advance(history, 0);
  for (let step = 0; step < steps; step++) {
    const { world } = history;
    const [server, other] = [1 + dice(servers - 1), 1 + dice(servers - 2)];
    const acts: readonly CommandCall[] = [
      ['timeout', { server }],
      ['crash', { server }],
      ['restart', { server, lose }],
      ['pause', { server }],
      ['resume', { server }],
      ['cutOneWay', { from: server, to: other < server ? other : other + 1 }],
      ['partition', { sides: [[server]] }],
      ['healAll', {}],
      ['write', { op: 'set', key: 'x', value: '1', target: 0 }],
      ['drop', { message: messagesInFlight(world)[dice(5)]?.id ?? 1 }],
    ];
    // Half of the time all goes on by itself.
    const chosen = acts[dice(2 * acts.length - 1)];
    if (chosen !== undefined) issueCommand(history, chosen[0], chosen[1]);
    if (!world.manual) advance(history, world.now + dice(dice(1) === 0 ? 20 * MS : 200 * MS));
    for (let choices = world.manual ? dice(14) : 0; choices > 0; choices--) {
      const choice = randomChoice(history.world);
      if (choice !== null) issueCommand(history, choice.name, choice.args);
    }
    watch(history);
  }
}
