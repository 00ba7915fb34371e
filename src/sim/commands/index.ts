/** All commands, in the order in which menus show them. */
import { addServer } from './add-server.ts';
import { changeMembers } from './change-members.ts';
import { checkQuorum } from './check-quorum.ts';
import { compact } from './compact.ts';
import { completeWrite } from './complete-write.ts';
import { crash } from './crash.ts';
import { cutClient } from './cut-client.ts';
import { cut } from './cut.ts';
import { cutOneWay } from './cut-one-way.ts';
import type { CommandArgs } from '../state/types.ts';
import type { CommandDefinition } from './define.ts';
import { demote } from './demote.ts';
import { delay } from './delay.ts';
import { deliver } from './deliver.ts';
import { drift } from './drift.ts';
import { drop } from './drop.ts';
import { duplicate } from './duplicate.ts';
import { flakyLink } from './flaky-link.ts';
import { healAll } from './heal-all.ts';
import { healLink } from './heal-link.ts';
import { healOneWay } from './heal-one-way.ts';
import { heartbeat } from './heartbeat.ts';
import { hold } from './hold.ts';
import { partition } from './partition.ts';
import { pause } from './pause.ts';
import { promote } from './promote.ts';
import { read } from './read.ts';
import { release } from './release.ts';
import { removeServer } from './remove-server.ts';
import { replaceServer } from './replace-server.ts';
import { restart } from './restart.ts';
import { resume } from './resume.ts';
import { setClientDial } from './set-client-dial.ts';
import { setClock } from './set-clock.ts';
import { setDial } from './set-dial.ts';
import { setOption } from './set-option.ts';
import { setPreset } from './set-preset.ts';
import { setReads } from './set-reads.ts';
import { setRule } from './set-rule.ts';
import { silence } from './silence.ts';
import { slowLink } from './slow-link.ts';
import { stall } from './stall.ts';
import { timeout } from './timeout.ts';
import { transfer } from './transfer.ts';
import { write } from './write.ts';

export const COMMANDS = [
  crash,
  restart,
  pause,
  resume,
  timeout,
  heartbeat,
  completeWrite,
  compact,
  transfer,
  checkQuorum,
  silence,
  stall,
  drift,
  promote,
  demote,
  replaceServer,
  removeServer,
  addServer,
  changeMembers,
  write,
  read,
  cutClient,
  cut,
  cutOneWay,
  flakyLink,
  slowLink,
  healLink,
  healOneWay,
  partition,
  healAll,
  deliver,
  drop,
  delay,
  duplicate,
  hold,
  release,
  setDial,
  setClientDial,
  setClock,
  setOption,
  setPreset,
  setReads,
  setRule,
] as const satisfies readonly CommandDefinition[];

export type CommandName = (typeof COMMANDS)[number]['id'];

const BY_NAME: ReadonlyMap<string, CommandDefinition> = new Map(COMMANDS.map((command) => [command.id, command]));

/** Whether it breaks something, done so; the others are the reader's acts. */
export function isFault(name: string, args: CommandArgs): boolean {
  const definition = findCommand(name);
  if (definition?.fault === true) return definition.mends?.(args) !== true;
  return (
    definition?.params.some((param) => 'unsafe' in param && (args[param.name] ?? param.default) !== param.default) ??
    false
  );
}

/** Writes and reads are a client's doing; all other commands are the reader's. */
export const isClientCommand = (name: string): boolean => name === 'write' || name === 'read';

export function findCommand(name: string): CommandDefinition | undefined {
  return BY_NAME.get(name);
}

/** What was done; `args` fit the command. `message`: what it is called, where that is more than its number. */
export const commandSentence = (
  name: string,
  args: CommandArgs,
  message = `message m${String(args['message'])}`,
): string => findCommand(name)!.sentence(args, message);
