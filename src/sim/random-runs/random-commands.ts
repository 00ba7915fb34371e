/** Random commands with valid arguments, derived from the registry. */
import { newestLeader } from '../analysis/configuration.ts';
import {
  advanceTo,
  type CommandArgs,
  type CommandDefinition,
  commandDefinition,
  type CommandFunction,
  type CommandName,
  type CommandParam,
  COMMANDS,
  executeCommand,
  findSetting,
  FIRST_CLIENT,
  messagesInFlight,
  randomChoice,
  type World,
} from '../index.ts';
import type { RandomSource } from './random-source.ts';

/** Random membership changes don't grow a cluster past this size. */
export const MAX_RANDOM_SERVERS = 9;

/** Switching a rule off would make the run unsafe, and a preset does nothing that `setOption` doesn't do. */
const SAFE_COMMANDS = COMMANDS.filter(({ subject, id }) => subject !== 'rule' && id !== 'setPreset');

const MEMBERSHIP_CHANGES = [
  'addServer',
  'removeServer',
  'promote',
  'demote',
  'replaceServer',
  'changeMembers',
] as const;

/** The commands that fault runs draw from. Membership changes are drawn separately. */
export const FAULT_RUN_COMMANDS = SAFE_COMMANDS.filter(({ id }) => !MEMBERSHIP_CHANGES.some((name) => name === id));

export const randomCommand = (dice: RandomSource): CommandDefinition<CommandName> =>
  SAFE_COMMANDS[dice(SAFE_COMMANDS.length - 1)]!;

export function executeWithRandomArgs(world: World, name: CommandName, dice: RandomSource): void {
  executeCommand(world, name, randomArgs(world, commandDefinition(name), dice));
}

/** Sends the request to any leader, including an isolated one that has been replaced. */
export function changeMembershipRandomly(world: World, dice: RandomSource, mayForceTimeouts = true): void {
  if (mayForceTimeouts && dice(7) === 0) return removeEachOther(world, dice);
  const name = MEMBERSHIP_CHANGES[dice(MEMBERSHIP_CHANGES.length - 1)]!;
  const args = randomArgs(world, commandDefinition(name), dice);
  const leading = world.nodes.filter(({ status, server }) => status === 'up' && server.volatile.role.name === 'leader');
  const leader = leading.length === 0 ? 0 : leading[dice(leading.length - 1)]!.id;
  executeCommand(world, name, { ...args, leader });
}

/** Two partitioned leaders each remove the other, which is the case that MC-5 makes safe. */
function removeEachOther(world: World, dice: RandomSource): void {
  const first = newestLeader(world)?.id;
  const second = 1 + dice(world.nodes.length - 1);
  if (first === undefined || first === second) return;
  executeCommand(world, 'partition', { sides: [[first]] });
  executeCommand(world, 'removeServer', { server: second, leader: first });
  executeCommand(world, 'timeout', { server: second });
  advanceTo(world, world.now + dice(100_000));
  executeCommand(world, 'removeServer', { server: first, leader: second });
  const sides = [[first], [second]];
  for (const { id } of world.nodes) if (id !== first && id !== second) sides[dice(1)]!.push(id);
  executeCommand(world, 'partition', { sides });
  for (let i = dice(2); i >= 0; i--) {
    advanceTo(world, world.now + dice(200_000));
    executeCommand(world, 'timeout', { server: first });
  }
}

/** Takes a few steps under the manual clock, then may switch back, because little happens while the clock is manual. */
export function maybeResumeClock(world: World, dice: RandomSource, doNow: CommandFunction<void>): void {
  if (!world.manual) return;
  for (let choices = dice(8); choices > 0; choices--) {
    const choice = randomChoice(world);
    if (choice !== null) doNow(choice.name, choice.args);
  }
  if (dice(2) === 0) doNow('setClock', { clock: 'auto' });
}

/** Valid arguments of any command or condition, made from the declaration of its parameters. */
export function randomArgs(
  world: World,
  definition: Pick<CommandDefinition, 'id' | 'params'>,
  dice: RandomSource,
): CommandArgs {
  const args = Object.fromEntries(definition.params.map((param) => [param.name, randomValue(world, param, dice)]));
  if (args['client'] === FIRST_CLIENT) delete args['client'];
  if (definition.id === 'compact') {
    // Now and then more than has been applied.
    const applied = world.nodes[Number(args['server']) - 1]!.machine.applied;
    return { ...args, upTo: dice(applied + 1) };
  }
  if (definition.id === 'changeMembers') return { ...args, ...randomMembers(world, dice) };
  if (!('dial' in args)) return args;
  // The range of a dial is its own; extremes that let nothing happen for minutes are left to their tests.
  const dial = findSetting(String(args['dial']))!;
  const most = Math.min(dial.max, dial.min + 4 * Math.max(dial.default, dial.step));
  return { ...args, value: dial.min + dice(most - dial.min) };
}

/** May include one new server. */
function randomMembers({ nodes }: World, dice: RandomSource): CommandArgs {
  const known = nodes.map(({ id }) => id);
  const ids = dice(2) === 0 && nodes.length < MAX_RANDOM_SERVERS ? [...known, nodes.length + 1] : known;
  const places = ids.map((id) => ({ id, place: dice(5) }));
  const voters = places.filter(({ place }) => place > 1).map(({ id }) => id);
  const learners = places.filter(({ place }) => place === 1).map(({ id }) => id);
  return voters.length === 0 ? { voters: [known[0]!], learners: [] } : { voters, learners };
}

function randomValue(world: World, param: CommandParam, dice: RandomSource): CommandArgs[string] {
  const servers = world.nodes.length;
  switch (param.type) {
    case 'server':
      return 1 + dice(servers - 1);
    case 'target':
      return dice(servers);
    case 'client':
      return 1 + dice(2);
    case 'message': {
      const flying = messagesInFlight(world);
      return flying[dice(flying.length - 1)]?.id ?? 1 + dice(world.nextMessage);
    }
    case 'duration':
      return param.min + dice(Math.min(param.max, 300_000) - param.min);
    case 'integer':
      return param.min + dice(param.max - param.min);
    case 'choice':
      if (param.unsafe === true) return param.default;
      return param.choices[dice(param.choices.length - 1)]!;
    case 'text':
      return 'xyz'[dice(2)]!;
    case 'servers': {
      const some = world.nodes.flatMap(({ id }) => (dice(2) > 0 ? [id] : []));
      return some.length > 0 ? some : [1];
    }
    case 'sides': {
      const sides: number[][] = [[], [], []];
      for (let id = 1; id <= servers; id++) sides[dice(dice(2))]!.push(id);
      return sides.filter((side) => side.length > 0);
    }
  }
}
