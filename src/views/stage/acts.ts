/** What can be done to the things of the stage, as menus and buttons offer it. */
import { range } from 'd3';
import { askedBy, commandNamed, linkActs, offeredAtMessage, offeredAtServer } from '../../components/commands.ts';
import { selectHasPanel, turnedLink } from '../../components/clientSettings.ts';
import { unsafeWays } from '../../narration/unsafe-ways.ts';
import type { CommandArgs } from '../../sim/types.ts';
import { type Ask, catalog, type CatalogCommand, MOST_CLIENTS, type State, useStore } from '../../store/index.ts';
import type { Thing, World } from './things.ts';
import { words } from './words.ts';

export interface Offer {
  readonly id: string;
  readonly label: string;
  readonly key: string;
  /** A command of the registry, with something to ask for first or without; or what the stage itself does. */
  readonly act:
    | { readonly kind: 'command'; readonly name: string; readonly args: CommandArgs }
    | { readonly kind: 'ask'; readonly command: CatalogCommand; readonly args: CommandArgs }
    | { readonly kind: 'search'; readonly ask: Ask }
    | { readonly kind: 'write' | 'read' | 'inspect' };
}

/** All that a menu offers: also what Raft does not allow for. */
export const menuOf = (thing: Thing, world: World): Offer[] =>
  offersAt(thing, world)
    .flatMap((offer) =>
      thing.kind === 'server' ? [offer, ...unsafeOffers(offer.id, { server: thing.server })] : [offer],
    )
    .concat(thing.kind === 'client' ? linksOfClient(thing.client, world) : []);

/** What can be done to a thing now, in the order of the registry. */
export function offersAt(thing: Thing, world: World): Offer[] {
  const { servers, messages, network } = world;
  const commands = catalog.commands.filter(({ subject }) => subject === thing.kind);
  switch (thing.kind) {
    case 'server': {
      const args = { server: thing.server };
      const server = servers[thing.server];
      const offered = server ? commands.filter(({ id }) => offeredAtServer(id, server)) : [];
      return [...offered.map((command) => offerOf(command, args)), ...ofServer(thing.server, world)];
    }
    case 'message': {
      const message = messages.find(({ id }) => id === thing.message);
      const offered = message ? commands.filter(({ id }) => offeredAtMessage(id, message)) : commands;
      return offered.map((command) => offerOf(command, { message: thing.message }));
    }
    case 'client':
      return ofClient(world);
    case 'link':
      return linkActs(network, thing.from, thing.to).map(({ command: name, args, label }) => ({
        ...offerOf({ ...commandNamed(name)!, label }, args),
        id: `${name} ${Object.values(args).join(' ')}`,
      }));
  }
}

/** An embed and a presentation have no other pages. */
export const selectHasPages = ({ embedded, presenting }: State): boolean => !embedded && !presenting;

/** What can be asked about a thing in all runs. */
export function questionsAt(thing: Thing): Offer[] {
  if (thing.kind !== 'server') return [];
  const ask = { question: { kind: 'wins', server: thing.server } } as const;
  return [{ id: 'wins', label: words.canWin, key: '', act: { kind: 'search', ask } }];
}

/** A command that needs more than the thing asks for it. */
function offerOf(command: CatalogCommand, args: CommandArgs): Offer {
  const { id, label, key } = command;
  return askedBy(command, args)
    ? { id, label: `${label}…`, key, act: { kind: 'ask', command, args } }
    : { id, label, key, act: { kind: 'command', name: id, args } };
}

const unsafeOffers = (name: string, given: CommandArgs): Offer[] =>
  unsafeWays(name, given).map(({ args, label }) => ({
    id: label,
    label,
    key: '',
    act: { kind: 'command', name, args },
  }));

function ofServer(server: number, { size }: World): Offer[] {
  const others = range(1, size + 1).filter((id) => id !== server);
  const write: Offer = { id: 'write', label: words.writeHere, key: 'W', act: { kind: 'write' } };
  const read: Offer = { id: 'read', label: words.readHere, key: 'R', act: { kind: 'read' } };
  if (others.length === 0) return [write, read];
  const args = { sides: [[server], others] };
  return [
    write,
    read,
    { id: 'cutOff', label: words.cutOff, key: '', act: { kind: 'command', name: 'partition', args } },
  ];
}

function ofClient({ network }: World): Offer[] {
  const { add, settings } = words.ofClient;
  const args = { dial: 'clients', value: network.dials.clients + 1 };
  const offers: Offer[] = [
    { id: 'write', label: words.write, key: 'W', act: { kind: 'write' } },
    { id: 'read', label: words.read, key: 'R', act: { kind: 'read' } },
  ];
  if (args.value <= MOST_CLIENTS)
    offers.push({ id: 'add', label: add, key: '', act: { kind: 'command', name: 'setDial', args } });
  if (selectHasPanel(useStore.getState()))
    offers.push({ id: 'inspect', label: settings, key: '', act: { kind: 'inspect' } });
  return offers;
}

/** A longer menu would not fit: Inspect has them all. */
const MOST_LINKS = 9;

const linksOfClient = (client: number, { network, size }: World): Offer[] =>
  range(1, size > MOST_LINKS ? 1 : size + 1).map((server) => {
    const args = turnedLink(network, client, server);
    const label = words.ofClient[args.servers.includes(server) ? 'cut' : 'heal'](server);
    return { id: `cutClient ${server}`, label, key: '', act: { kind: 'command', name: 'cutClient', args } };
  });
