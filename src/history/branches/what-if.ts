/** What would have become of a line, with a rule or an option on, or another way of reading: the same start, the same acts. */
import { isMutantId } from '../../raft/mutants/index.ts';
import { commandDefinition } from '../../sim/index.ts';
import { isReadModeId } from '../../sim/settings/read-modes.ts';
import { catchUp } from '../record/catch-up.ts';
import { forkHistory } from '../record/fork.ts';
import type { History } from '../record/history.ts';
import type { Moment } from '../record/moment.ts';
import { endMoment, issueCommand, momentBefore, currentMoment, seekTime } from '../record/navigation.ts';
import type { RunCommand } from '../../sim/state/types.ts';
import type { World } from '../../sim/state/world.ts';
import { MAX_BRANCHES } from './issue-command.ts';
import { type Branches, openBranch, shownBranch } from './branch.ts';
import { renameBranch } from './management.ts';
import type { WhatIfSwitch } from './types.ts';

export type ReplayResult = { readonly ok: true } | { readonly ok: false; readonly problem: 'tooManyBranches' | 'isOn' };

/**
 * Lives the shown line again as a branch of its own, up to the end of what is known or until `exhausted`, and shows it
 * at the same time. Where it was off from the start, the branch begins by switching it on; else it parts where it was
 * switched off, and does not.
 */
export function replayWith(branches: Branches, id: WhatIfSwitch, exhausted: () => boolean): ReplayResult {
  if (branches.list.length >= MAX_BRANCHES) return { ok: false, problem: 'tooManyBranches' };
  const shown = shownBranch(branches);
  const { history } = shown;
  const at = currentMoment(history);
  const other = forkWithSwitch(history, id);
  if (other === null) return { ok: false, problem: 'isOn' };
  const { fork, firstCommand, history: line } = other;
  catchUp(line, { events: Infinity, now: endMoment(history).now }, exhausted);
  seekTime(line, history.world.now);
  const replay = { turnedOn: id, from: shown.id, at, commands: line.end.run.commands.length };
  openBranch(branches, { fork, firstCommand, history: line, replay });
  // Without an act of its own it would be called “As it was”.
  const { name, args } = switchOn(id);
  if (firstCommand === null && isReadModeId(id))
    renameBranch(branches, branches.shown, commandDefinition(name).summary(args, ''));
  return { ok: true };
}

/** That line, standing where it parts, with all its acts ahead; null when it is on throughout. */
export function forkWithSwitch(
  history: History,
  id: WhatIfSwitch,
): { fork: Moment; firstCommand: RunCommand | null; history: History } | null {
  const fork = forkPointOf(history, id);
  if (fork === null) return null;
  const line = forkHistory(history, fork);
  const isOff = isOffIn(line.world, id);
  const { name, args } = switchOn(id);
  const firstCommand = isOff ? issueCommand(line, name, args).command : null;
  const { world } = line;
  const rest = history.end.run.commands.slice(world.nextCommand - (isOff ? 1 : 0));
  world.run = { ...world.run, commands: [...world.run.commands, ...without(id, rest, isOff ? fork.now : -1)] };
  return { fork, firstCommand, history: line };
}

/** Once all servers have started, or just before it is switched off; null when it is on throughout. */
function forkPointOf(history: History, id: WhatIfSwitch): Moment | null {
  const { checkpoints, commandEvents, end } = history;
  const { world } = checkpoints[0]!;
  const start = { events: Math.min(world.nodes.length, end.events), now: 0 };
  const switches = commandEvents.flatMap((event, place) => {
    const command = end.run.commands[place]!;
    const off = isReadModeId(id)
      ? namesOtherReadMode(command, id)
      : isSwitch(command, id) && command.args['state'] === 'off';
    return off || isSwitch(command, id) ? [{ event, off }] : [];
  });
  if (isOffIn(world, id) && switches[0]?.event !== start.events) return start;
  const off = switches.find((one) => one.off);
  return off === undefined ? null : momentBefore(history, off.event);
}

function isOffIn({ unsafe, options, clients }: World, id: WhatIfSwitch): boolean {
  if (isReadModeId(id)) return clients.reads !== id;
  return isMutantId(id) ? unsafe.includes(id) : options[id] !== true;
}

function switchOn(id: WhatIfSwitch): Pick<RunCommand, 'name' | 'args'> {
  if (isReadModeId(id)) return { name: 'setReads', args: { way: id } };
  return isMutantId(id)
    ? { name: 'setRule', args: { rule: id, state: 'on' } }
    : { name: 'setOption', args: { option: id, state: 'on' } };
}

const isSwitch = ({ name, args }: RunCommand, id: WhatIfSwitch): boolean =>
  name === switchOn(id).name && (isReadModeId(id) || (args['rule'] ?? args['option']) === id);

/** For all clients, or for a single read. */
const namesOtherReadMode = ({ args: { way } }: RunCommand, id: WhatIfSwitch): boolean =>
  isReadModeId(id) && isReadModeId(way) && way !== id;

/** All but the switches of this one, each at its place: what went before it at its instant is one more or fewer. */
function without(id: WhatIfSwitch, commands: readonly RunCommand[], addedAt: number): RunCommand[] {
  const kept: RunCommand[] = [];
  let shift = 1;
  let instant = addedAt;
  for (const command of commands) {
    if (command.at !== instant) {
      instant = command.at;
      shift = 0;
    }
    if (isSwitch(command, id)) shift--;
    else
      kept.push({
        ...command,
        args: namesOtherReadMode(command, id) ? { ...command.args, way: id } : command.args,
        after: Math.max(0, command.after + shift),
      });
  }
  return kept;
}
