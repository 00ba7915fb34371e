/** The demonstrations that teachers give. A seed chooses the followers, the pauses, and when the run is shared. */
import { newestLeader } from '#sim/analysis/configuration.ts';
import { type CommandCall, defaultRun, type World } from '#sim/index.ts';
import { createOpeningRun } from '#sim/opening.ts';
import { createRandomSource, oneIn, pickRandom, type RandomSource } from '#sim/random-runs/random-source.ts';
import type { StepInput } from '#sim/steps/definitions.ts';
import { MS } from '#sim/util/time.ts';
import { advance, createHistory, type History, issueCommand, shownHistory } from '../index.ts';
import { type Changes, elect, manualRun, playSteps, replicate, timeout, tryStep } from './steps.ts';

/** The first leader, and then its followers. */
type Cast = readonly [leader: number, a: number, b: number, c: number, d: number];

/** A function chooses its server when its turn comes. */
type Command = CommandCall | ((world: World) => CommandCall);

/** Live leaves out the steps, which stand for what the cluster does by itself. */
type Action = Command | StepInput;

export interface Demonstration {
  readonly name: string;
  readonly servers?: number;
  readonly options?: Changes;
  /** If set, Live plays the first visit's opening before it. */
  readonly followsOpening?: true;
  readonly actions: (cast: Cast) => readonly Action[];
}

const leaderIn = (world: World): number => newestLeader(world)?.id ?? 0;
const crash = (server: number): CommandCall => ['crash', { server }];
const restart = (server: number): CommandCall => ['restart', { server }];
const forceTimeout = (server: number): CommandCall => ['timeout', { server }];
const campaign = (server: number, ...via: number[]): StepInput => ({ name: 'campaign', args: { server, via } });
const partition = (...sides: readonly (readonly number[])[]): CommandCall => ['partition', { sides }];
const remove = (server: number): CommandCall => ['removeServer', { server }];
const read = (target: number): CommandCall => ['read', { key: 'x', target }];
const write =
  (value: number, target?: number): Action =>
  (world) => ['write', { op: 'set', key: 'x', value: `${value}`, target: target ?? leaderIn(world) }];
const HEAL: CommandCall = ['healAll', {}];
const SETTLE = replicate();

const MAJORITY_LOSSES: readonly (readonly [name: string, crashed: (cast: Cast) => readonly number[]])[] = [
  ['three followers', ([, a, b, c]) => [a, b, c]],
  ['the leader first', ([leader, a, b]) => [leader, a, b]],
  ['the leader second', ([leader, a, b]) => [a, leader, b]],
  ['the leader last', ([leader, a, b]) => [a, b, leader]],
];

const CUTS: readonly (readonly [name: string, cut: (leader: number, follower: number) => CommandCall])[] = [
  ['in both directions', (a, b) => ['cut', { a, b }]],
  ['from the leader', (from, to) => ['cutOneWay', { from, to }]],
  ['to the leader', (to, from) => ['cutOneWay', { from, to }]],
];

/** Always takes the first suggestion. Each action finds its server when it is taken. */
function suggestedWalk([leader, a]: Cast): readonly Action[] {
  const firstThat = (world: World, status: string): number =>
    world.nodes.find((node) => node.status === status && node.id !== leaderIn(world))?.id ?? leader;
  const crashFollower: Action = (world) => crash(firstThat(world, 'up'));
  const restartFollower: Action = (world) => restart(firstThat(world, 'down'));
  return [
    ...[crash(leader), elect(a), write(4), SETTLE, restart(leader), SETTLE],
    ...[(world: World) => partition([firstThat(world, 'up')]), write(5), SETTLE, HEAL, SETTLE],
    ...[crashFollower, crashFollower, crashFollower, write(6)],
    ...[restartFollower, SETTLE, restartFollower, restartFollower, SETTLE],
  ];
}

export const DEMONSTRATIONS: readonly Demonstration[] = [
  {
    name: 'a leader’s crash',
    actions: ([leader, a]) => [write(1), SETTLE, crash(leader), elect(a), write(2), SETTLE, restart(leader), SETTLE],
  },
  {
    name: 'a follower’s catch-up',
    servers: 3,
    actions: ([, a]) => [write(1), SETTLE, crash(a), write(2), SETTLE, restart(a), SETTLE],
  },
  ...MAJORITY_LOSSES.flatMap(([name, crashed]) =>
    [0, 1, 2].map((position): Demonstration => ({
      name: `a majority lost, ${name}, and restored by crashed server ${position + 1}`,
      actions: (cast) => [
        ...crashed(cast).map(crash),
        ...(crashed(cast).includes(cast[0]) ? [] : [write(1)]),
        timeout(cast[4]),
        restart(crashed(cast)[position]!),
        elect(cast[4]),
        SETTLE,
      ],
    })),
  ),
  {
    name: 'a majority lost just after two timeouts, and restored',
    actions: ([leader, a, b, c, d]) => [
      ...[forceTimeout(a), forceTimeout(b), crash(leader), crash(c), crash(d)],
      ...[SETTLE, restart(c), elect(b)],
    ],
  },
  {
    name: 'a majority lost to a partition into three sides',
    actions: ([leader, a, b, c]) => [partition([leader], [a, b]), timeout(a), timeout(c), HEAL, elect(a), SETTLE],
  },
  {
    name: 'a partition with the leader in the minority',
    actions: ([leader, a, b]) => [
      ...[partition([leader, a]), write(1, leader), SETTLE],
      ...[elect(b), write(2), SETTLE, HEAL, SETTLE],
    ],
  },
  {
    name: 'a partition with the leader in the majority',
    actions: ([, a, b]) => [partition([a, b]), write(1), SETTLE, timeout(a), HEAL, SETTLE],
  },
  { name: 'a returning server', actions: ([, a, b]) => [partition([a]), timeout(a), HEAL, SETTLE, elect(b)] },
  ...CUTS.map(([name, cut]): Demonstration => ({
    name: `a link cut ${name}`,
    actions: ([leader, a]) => [cut(leader, a), write(1), SETTLE, campaign(a)],
  })),
  {
    name: 'a split vote',
    actions: ([leader, a, b, c, d]) => [
      ...[crash(leader), forceTimeout(a), forceTimeout(b)],
      ...[campaign(a, c), campaign(b, d), elect(c)],
    ],
  },
  {
    name: 'four servers split in half',
    servers: 4,
    actions: ([leader, a, b]) => [partition([leader, a]), elect(b), read(leader), write(1, leader), SETTLE, HEAL],
  },
  {
    name: 'an earlier term’s entry that is replicated without a no-op',
    options: { noop: false },
    actions: ([leader, a]) => [partition([leader, a]), write(1, leader), SETTLE, HEAL, elect(a), SETTLE],
  },
  { name: 'adding a server', servers: 3, actions: () => [write(1), SETTLE, ['addServer', {}], SETTLE, SETTLE] },
  { name: 'removing a follower', actions: ([, a]) => [remove(a), SETTLE, write(1), SETTLE] },
  { name: 'removing the leader', servers: 3, actions: ([leader, a]) => [remove(leader), SETTLE, elect(a)] },
  {
    name: 'a removal whose leader crashes',
    servers: 3,
    actions: ([leader, a, b]) => [remove(b), crash(leader), elect(a), restart(leader), SETTLE],
  },
  { name: 'the walk of Try next', followsOpening: true, actions: suggestedWalk },
];

const PAUSES = [30, 200, 500, 900];
const LAST_PAUSES = [5, 50, 400, 900, 1500];

/** Keeps the demonstrations from all making the same choices for one seed. */
const ownSeed = (demonstration: Demonstration, seed: number): number =>
  seed * DEMONSTRATIONS.length + DEMONSTRATIONS.indexOf(demonstration);

function castOf(world: World, random: RandomSource): Cast {
  // With some rules off, nobody is elected.
  const leader = leaderIn(world) || 1;
  const followers = world.nodes.flatMap(({ id }) => (id === leader ? [] : id));
  const first = random(followers.length - 1);
  return [leader, ...followers.slice(first), ...followers.slice(0, first)] as unknown as Cast;
}

/** One run in four is shared before its end. */
const sharedPart = <Item>(items: readonly Item[], random: RandomSource): readonly Item[] =>
  oneIn(4, random) ? items.slice(0, 1 + random(items.length - 1)) : items;

const isCommand = (action: Action): action is Command => typeof action === 'function' || Array.isArray(action);
const callOf = (command: Command, world: World): CommandCall =>
  typeof command === 'function' ? command(world) : command;

export function playInLive(demonstration: Demonstration, seed: number, changes: Changes = {}): History {
  const { servers = 5, options, followsOpening, actions } = demonstration;
  const random = createRandomSource(ownSeed(demonstration, seed));
  const run = followsOpening ? createOpeningRun() : defaultRun(ownSeed(demonstration, seed), servers);
  const { settings } = run.options;
  const history = createHistory({ ...run, options: { ...run.options, ...options, ...changes, settings } });
  const wait = (pauses: readonly number[]): void =>
    void advance(history, history.world.now + pickRandom(pauses, random) * MS);
  wait([1000]);
  sharedPart(actions(castOf(history.world, random)).filter(isCommand), random).forEach((command, i) => {
    // The rivals of a split vote time out before any other server can.
    if (i > 0 && callOf(command, history.world)[0] !== 'timeout') wait(PAUSES);
    const [name, args] = callOf(command, history.world);
    issueCommand(history, name, args);
  });
  wait(LAST_PAUSES);
  return history;
}

/** A step that an option or a rule makes impossible is left out. */
export function playInSteps(demonstration: Demonstration, seed: number, changes: Changes = {}): History {
  const { servers = 5, options, actions } = demonstration;
  const random = createRandomSource(ownSeed(demonstration, seed));
  const branches = playSteps(manualRun(servers, { ...options, ...changes }, seed), []);
  for (const step of [elect(1), SETTLE]) tryStep(branches, step);
  for (const action of sharedPart(actions(castOf(shownHistory(branches).world, random)), random)) {
    const call = isCommand(action) && callOf(action, shownHistory(branches).world);
    tryStep(branches, (call ? { name: call[0], args: call[1] } : action) as StepInput);
  }
  return shownHistory(branches);
}
