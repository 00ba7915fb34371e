/**
 * Which commands make sense for a thing as it is: menus and cards leave out what would be refused at sight. What only
 * the simulation can know it refuses with its sentence.
 */
import type { CommandArgs } from '../../../sim/commands/params.ts';
import type { CommandName, CommandParam } from '../../../sim/index.ts';
import type { DegradedLink } from '../../../sim/state/types.ts';
import {
  catalog,
  type CatalogCommand,
  type MessageInFlight,
  type NetworkState,
  type ServerState,
} from '../../store/index.ts';

export const findCommand = (name: string): CatalogCommand | undefined => catalog.commands.find(({ id }) => id === name);

export const commandsForServer = (server: ServerState): readonly CatalogCommand[] =>
  catalog.commands.filter(({ subject, id }) => subject === 'server' && isOfferedForServer(id, server));

export const commandsForMessage = (message: MessageInFlight): readonly CatalogCommand[] =>
  catalog.commands.filter(({ subject, id }) => subject === 'message' && isOfferedForMessage(id, message));

/** What a command asks for besides what is selected; undefined where it can be done at once. */
export const extraParameterOf = ({ params, fault }: CatalogCommand, given: CommandArgs): CommandParam | undefined =>
  params.find((param) => !(param.name in given) && !('unsafe' in param) && !isLeftAlone(param, fault));

/** Nobody is asked for what says enough where it is not given: whoever leads, or a default that is no fault's amount. */
const isLeftAlone = (param: CommandParam, isFault = false): boolean =>
  param.type === 'target' || (param.type === 'integer' && param.default !== undefined && !isFault);

/** In the order of buttons: more of them fit into a row, and what is done most often has the shortest names. */
export const sortByLabelLength = <Named extends { readonly label: string }>(
  offers: readonly Named[],
): readonly Named[] => [...offers].sort((a, b) => a.label.length - b.label.length);

export const isOfferedForServer = (id: CommandName, server: ServerState): boolean =>
  findCommand(id)?.isOffered?.({ server }) ?? true;

export const isOfferedForMessage = (id: CommandName, message: Pick<MessageInFlight, 'fate'>): boolean =>
  findCommand(id)?.isOffered?.({ message }) ?? true;

interface LinkCommand {
  readonly command: CommandName;
  readonly args: Readonly<Record<string, number>>;
  readonly label: string;
  readonly key: string;
  readonly help: string;
}

/** What can be done to a link now, in the order of the registry: what is done one way (`from`, `to`) for each way. */
export function commandsForLink(network: NetworkState, a: number, b: number): readonly LinkCommand[] {
  return catalog.commands
    .filter(({ subject }) => subject === 'link')
    .flatMap(({ id, label, key, help, params }) => {
      const ways = params.some(({ name }) => name === 'from')
        ? [way(label, a, b), way(label, b, a)]
        : [{ label, args: { a, b } }];
      return ways
        .filter(({ args }) => isOfferedForLink(id, network, args))
        .map(({ label, args }) => ({ command: id, key, help, label, args }));
    });
}

/** Fills in the direction: `Cut one direction` becomes `Cut S1 to S2`. */
const way = (label: string, from: number, to: number) => ({
  label: label.replace('one direction', `S${from} to S${to}`),
  args: { from, to },
});

function isOfferedForLink(id: CommandName, network: NetworkState, ends: Readonly<Record<string, number>>): boolean {
  const [from, to] = Object.values(ends) as [number, number];
  const { cuts } = network;
  const poor = (findDegradedDirection(network, from, to) ?? findDegradedDirection(network, to, from)) !== undefined;
  return (
    findCommand(id)?.isOffered?.({
      link: { poor, there: isDirectionCut(cuts, from, to), back: isDirectionCut(cuts, to, from) },
    }) ?? true
  );
}

/** Whether nothing passes from the one to the other; the way back is another question. */
export const isDirectionCut = (cuts: NetworkState['cuts'], from: number, to: number): boolean =>
  cuts.some(([a, b]) => a === from && b === to);

/** Undefined unless this direction is flaky or slow. */
export const findDegradedDirection = (
  { degradedLinks: poor }: NetworkState,
  from: number,
  to: number,
): DegradedLink | undefined => poor.find((link) => link.from === from && link.to === to);

/** `50% loss, +100 ms`. */
export const describeDegradation = ({ loss, delay }: DegradedLink): string =>
  [loss > 0 && `${loss}% loss`, delay > 0 && `+${delay / 1000} ms`].filter(Boolean).join(', ');
