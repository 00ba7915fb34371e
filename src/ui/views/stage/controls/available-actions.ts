/** What can be done to the things of the stage, as menus and buttons offer it. */
import { range } from 'd3';
import type { CommandArgs } from '../../../../sim/commands/params.ts';
import type { CommandFunction, CommandName, NamedCommand } from '../../../../sim/index.ts';
import {
  extraParameterOf,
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
  readonly key: string;
  /** A command of the registry, with something to ask for first or without; or what the stage itself does. */
  readonly act:
    | ({ readonly kind: 'command' } & NamedCommand)
    | { readonly kind: 'ask'; readonly command: CatalogCommand; readonly args: CommandArgs }
    | { readonly kind: 'search'; readonly ask: ModelCheckPreset }
    | { readonly kind: 'write' | 'read' | 'inspect' };
}

const commandAction: CommandFunction<StageAction['act']> = (name, args) => ({ kind: 'command', name, args });

/** All that a menu offers: also what Raft does not allow for. */
export const menuActionsFor = (thing: StageTarget, world: StageActionContext): StageAction[] =>
  availableActionsFor(thing, world)
    .flatMap((offer) => {
      const command = findCommand(offer.id);
      return thing.kind === 'server' && command
        ? [offer, ...unsafeActions(command.id, { server: thing.server })]
        : [offer];
    })
    .concat(thing.kind === 'client' ? linksOfClient(thing.client, world) : []);

/** What can be done to a thing now, in the order of the registry. */
export function availableActionsFor(thing: StageTarget, world: StageActionContext): StageAction[] {
  const { servers, messages, network } = world;
  const commands = catalog.commands.filter(({ subject }) => subject === thing.kind);
  switch (thing.kind) {
    case 'server': {
      const args = { server: thing.server };
      const server = servers[thing.server];
      const offered = server ? commands.filter(({ id }) => isOfferedForServer(id, server)) : [];
      return [...offered.map((command) => toStageAction(command, args)), ...ofServer(thing.server, world)];
    }
    case 'message': {
      const message = messages.find(({ id }) => id === thing.message);
      const offered = message ? commands.filter(({ id }) => isOfferedForMessage(id, message)) : commands;
      return offered.map((command) => toStageAction(command, { message: thing.message }));
    }
    case 'client':
      return ofClient(world);
    case 'link':
      return commandsForLink(network, thing.from, thing.to).map(({ command: name, args, label }) => ({
        ...toStageAction({ ...findCommand(name)!, label }, args),
        id: `${name} ${Object.values(args).join(' ')}`,
      }));
  }
}

/** An embed and a presentation have no other pages. */
export const selectCanOpenPages = ({ embedded, presenting }: State): boolean => !embedded && !presenting;

/** What can be asked about a thing in all runs. */
export function modelCheckQueriesFor(thing: StageTarget): StageAction[] {
  if (thing.kind !== 'server') return [];
  const ask = { question: { kind: 'wins', server: thing.server } } as const;
  return [{ id: 'wins', label: stageText.canWin, key: '', act: { kind: 'search', ask } }];
}

/** A command that needs more than the thing asks for it. */
function toStageAction(command: CatalogCommand, args: CommandArgs): StageAction {
  const { id, label, key } = command;
  return extraParameterOf(command, args)
    ? { id, label: `${label}…`, key, act: { kind: 'ask', command, args } }
    : { id, label, key, act: commandAction(id, args) };
}

const unsafeActions = (name: CommandName, given: CommandArgs): StageAction[] =>
  unsafeVariants(name, given).map(({ args, label }) => ({
    id: label,
    label,
    key: '',
    act: commandAction(name, args),
  }));

function ofServer(server: number, { size }: StageActionContext): StageAction[] {
  const others = range(1, size + 1).filter((id) => id !== server);
  const write: StageAction = { id: 'write', label: stageText.writeHere, key: 'W', act: { kind: 'write' } };
  const read: StageAction = { id: 'read', label: stageText.readHere, key: 'R', act: { kind: 'read' } };
  if (others.length === 0) return [write, read];
  const args = { sides: [[server], others] };
  return [write, read, { id: 'cutOff', label: stageText.isolate, key: '', act: commandAction('partition', args) }];
}

function ofClient({ network }: StageActionContext): StageAction[] {
  const { add, settings } = stageText.ofClient;
  const args = { dial: 'clients', value: network.dials.clients + 1 } as const;
  const offers: StageAction[] = [
    { id: 'write', label: stageText.write, key: 'W', act: { kind: 'write' } },
    { id: 'read', label: stageText.read, key: 'R', act: { kind: 'read' } },
  ];
  if (args.value <= MAX_CLIENTS) offers.push({ id: 'add', label: add, key: '', act: commandAction('setDial', args) });
  if (selectHasSidePanel(useStore.getState()))
    offers.push({ id: 'inspect', label: settings, key: '', act: { kind: 'inspect' } });
  return offers;
}

/** A longer menu would not fit: Inspect has them all. */
const MOST_LINKS = 9;

const linksOfClient = (client: number, { network, size }: StageActionContext): StageAction[] =>
  range(1, size > MOST_LINKS ? 1 : size + 1).map((server) => {
    const args = toggleClientLinkArgs(network, client, server);
    const label = stageText.ofClient[args.servers.includes(server) ? 'cut' : 'heal'](server);
    return { id: `cutClient ${server}`, label, key: '', act: commandAction('cutClient', args) };
  });
