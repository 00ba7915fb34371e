/** Carries out the next command of the run, as an event; a command that does not apply is an event too. */
import { beginEvent } from '../state/event-draft.ts';
import { finishEvent } from '../engine/event-completion.ts';
import { type CommandArgs, EventMark, type CommandRejection, type RunCommand, type SimEvent } from '../state/types.ts';
import type { World } from '../state/world.ts';
import { findCommand, isFault, isClientCommand } from '../commands/index.ts';
import { parseCommand } from '../commands/parse.ts';

export function takeCommand(world: World): void {
  const command = world.run.commands[world.nextCommand++]!;
  const draft = beginEvent(world);
  draft.command = command;
  draft.refusal = carryOut(world, command);
  draft.marks |= marksOf(command, draft.refusal);
  finishEvent(world, 'command');
}

/** What was refused has broken nothing. */
function marksOf({ name, args }: RunCommand, refusal: CommandRejection | null): number {
  if (isClientCommand(name)) return 0;
  return refusal === null && isFault(name, args) ? EventMark.act | EventMark.fault : EventMark.act;
}

/** Why a command cannot be carried out now; null when it can. Its arguments have been parsed. */
export function commandRejection(world: World, name: string, args: CommandArgs): CommandRejection | null {
  return findCommand(name)!.possible(world, args);
}

/** Names and arguments are valid: `parseRun` and `act` see to that. */
function carryOut(world: World, { name, args }: RunCommand): CommandRejection | null {
  const refusal = commandRejection(world, name, args);
  if (refusal === null) findCommand(name)!.apply(world, args);
  return refusal;
}

/**
 * Does something now: it becomes the next command of the run, at this very position, and is carried out. Throws when
 * the arguments are not what the command declares: what people type goes through `parseCommand` first.
 */
export function executeCommand(world: World, name: string, args: RunCommand['args']): SimEvent {
  const parsed = parseCommand({ name, args });
  if (!parsed.ok) throw new Error(parsed.problem);
  const { run, nextCommand } = world;
  const command: RunCommand = { at: world.now, after: world.takenNow, ...parsed.command };
  world.run = { ...run, commands: run.commands.toSpliced(nextCommand, 0, command) };
  takeCommand(world);
  return world.draft;
}
