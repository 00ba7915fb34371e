/** The actions that menus and buttons offer for servers, clients, messages and links. */
import { range } from 'd3';
import type { CommandArgs } from '../../../../sim/commands/params.ts';
import type { CommandFunction, CommandName, NamedCommand } from '../../../../sim/index.ts';
import {
  findMissingParameter,
  findCommand,
  commandsForLink,
  isOfferedForMessage,
  isOfferedForServer,
} from '../../../components/commands/available-commands.ts';
import { selectHasSidePanel, toggleClientLinkArgs } from '../../../components/clients/client-settings.ts';
import { unsafeVariants } from '../../../../narration/rules/unsafe-variants.ts';
import {
  type ModelCheckPreset,
  catalog,
  type CatalogCommand,
  MAX_CLIENTS,
  type State,
  useStore,
} from '../../../store/index.ts';
import type { StageTarget, StageActionContext } from './targets.ts';
import { stageText } from '../text.ts';

export interface StageAction {
  readonly id: string;
  readonly label: string;
  /** The keyboard shortcut, or '' for none. */
  readonly shortcut: string;
  /** What the action does: run a command, prompt for a command's missing argument, or open a page, dialog or tab. */
  readonly effect:
    | ({ readonly kind: 'command' } & NamedCommand)
    | { readonly kind: 'prompt'; readonly command: CatalogCommand; readonly args: CommandArgs }
    | { readonly kind: 'modelCheck'; readonly preset: ModelCheckPreset }
    | { readonly kind: 'write' | 'read' | 'inspect' };
}

const commandAction: CommandFunction<StageAction['effect']> = (name, args) => ({ kind: 'command', name, args });

/** Returns the context menu's actions, including variants that break Raft's assumptions, such as losing disk state. */
export const menuActionsFor = (target: StageTarget, context: StageActionContext): StageAction[] =>
  availableActionsFor(target, context)
    .flatMap((action) => {
      const command = findCommand(action.id);
      return target.kind === 'server' && command
        ? [action, ...unsafeVariantActions(command.id, { server: target.server })]
        : [action];
    })
    .concat(target.kind === 'client' ? clientLinkActions(target.client, context) : []);

/** Returns the actions that apply to a target in its current state, in the order of the command catalog. */
export function availableActionsFor(target: StageTarget, context: StageActionContext): StageAction[] {
  const { servers, messagesInFlight, network } = context;
  const commands = catalog.commands.filter(({ subject }) => subject === target.kind);
  switch (target.kind) {
    case 'server': {
      const args = { server: target.server };
      const server = servers[target.server];
      const availableCommands = server ? commands.filter(({ id }) => isOfferedForServer(id, server)) : [];
      return [
        ...availableCommands.map((command) => toStageAction(command, args)),
        ...extraServerActions(target.server, context),
      ];
    }
    case 'message': {
      const message = messagesInFlight.find(({ id }) => id === target.message);
      const availableCommands = message ? commands.filter(({ id }) => isOfferedForMessage(id, message)) : commands;
      return availableCommands.map((command) => toStageAction(command, { message: target.message }));
    }
    case 'client':
      return clientActions(context);
    case 'link':
      return commandsForLink(network, target.from, target.to).map(({ command: name, args, label }) => ({
        ...toStageAction({ ...findCommand(name)!, label }, args),
        id: `${name} ${Object.values(args).join(' ')}`,
      }));
  }
}

/** Embeds and presentations can't navigate to other pages. */
export const selectCanOpenPages = ({ embedded, presenting }: State): boolean => !embedded && !presenting;

/** Returns actions that open the model checker with a question about the target. */
export function modelCheckQueriesFor(target: StageTarget): StageAction[] {
  if (target.kind !== 'server') return [];
  const preset = { question: { kind: 'winsElection', server: target.server } } as const;
  return [{ id: 'wins', label: stageText.canWin, shortcut: '', effect: { kind: 'modelCheck', preset } }];
}

/** Wraps a command as an action, which prompts first if `args` doesn't cover all of the command's parameters. */
function toStageAction(command: CatalogCommand, args: CommandArgs): StageAction {
  const { id, label, shortcut } = command;
  return findMissingParameter(command, args)
    ? { id, label: `${label}…`, shortcut, effect: { kind: 'prompt', command, args } }
    : { id, label, shortcut, effect: commandAction(id, args) };
}

const unsafeVariantActions = (name: CommandName, baseArgs: CommandArgs): StageAction[] =>
  unsafeVariants(name, baseArgs).map(({ args, label }) => ({
    id: label,
    label,
    shortcut: '',
    effect: commandAction(name, args),
  }));

function extraServerActions(server: number, { serverCount }: StageActionContext): StageAction[] {
  const otherServers = range(1, serverCount + 1).filter((id) => id !== server);
  const write: StageAction = { id: 'write', label: stageText.writeHere, shortcut: 'W', effect: { kind: 'write' } };
  const read: StageAction = { id: 'read', label: stageText.readHere, shortcut: 'R', effect: { kind: 'read' } };
  if (otherServers.length === 0) return [write, read];
  const args = { sides: [[server], otherServers] };
  return [
    write,
    read,
    { id: 'isolate', label: stageText.isolate, shortcut: '', effect: commandAction('partition', args) },
  ];
}

function clientActions({ network }: StageActionContext): StageAction[] {
  const { add, settings } = stageText.clientActions;
  // `setDial` is the released name of the command that changes a setting.
  const args = { dial: 'clients', value: network.settings.clients + 1 } as const;
  const items: StageAction[] = [
    { id: 'write', label: stageText.write, shortcut: 'W', effect: { kind: 'write' } },
    { id: 'read', label: stageText.read, shortcut: 'R', effect: { kind: 'read' } },
  ];
  if (args.value <= MAX_CLIENTS)
    items.push({ id: 'add', label: add, shortcut: '', effect: commandAction('setDial', args) });
  if (selectHasSidePanel(useStore.getState()))
    items.push({ id: 'inspect', label: settings, shortcut: '', effect: { kind: 'inspect' } });
  return items;
}

/** With more servers than this, the menu omits a client's links. The Inspect tab lists all of them. */
const MAX_MENU_LINKS = 9;

const clientLinkActions = (client: number, { network, serverCount }: StageActionContext): StageAction[] =>
  range(1, serverCount > MAX_MENU_LINKS ? 1 : serverCount + 1).map((server) => {
    const args = toggleClientLinkArgs(network, client, server);
    const label = stageText.clientActions[args.servers.includes(server) ? 'cut' : 'heal'](server);
    return { id: `cutClient ${server}`, label, shortcut: '', effect: commandAction('cutClient', args) };
  });
