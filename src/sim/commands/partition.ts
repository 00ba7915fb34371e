import type { ServerId } from '../../raft/core/types.ts';
import { cutLink, openLink } from '../network/network.ts';
import type { World } from '../state/world.ts';
import { serverNames } from '../util/english.ts';
import { defineCommand } from './define.ts';
import { isCut, rejectCommand, unknownServer } from '../command-handlers/preconditions.ts';

type Sides = readonly (readonly ServerId[])[];

export const partition = defineCommand({
  id: 'partition',
  label: 'Partition',
  subject: 'network',
  key: 'L',
  fault: true,
  params: [{ name: 'sides', type: 'sides', label: 'Sides' }],
  help: 'Servers reach those on their own side alone. Whoever you leave out is on one more side.',
  sentence: ({ sides }) =>
    sides.length > 2
      ? `You cut the network into ${sides.length} sides.`
      : `You cut off ${serverNames(smaller(sides))}.`,
  name: () => 'Network cut',
  short: ({ sides }) =>
    sides.length <= 2 && smaller(sides).length === 1 ? `S${smaller(sides)[0]!} cut off` : 'Partition',
  then: 'Servers reach only those on their own side.',
  glyph: 'partition',
  possible: (world, { sides }) => {
    for (const server of sides.flat()) {
      const unknown = unknownServer(world, server);
      if (unknown !== null) return unknown;
    }
    if (sides.length === 1 && sides[0]!.length === world.nodes.length) return rejectCommand('oneSide');
    return linksToChange(world, sides).length === 0 ? rejectCommand('sidesAsTheyAre') : null;
  },
  apply: (world, { sides }) => {
    for (const { from, to, crosses } of linksToChange(world, sides)) {
      if (crosses) cutLink(world, from, to);
      else openLink(world, from, to);
    }
  },
});

/** Of two sides the one that is shorter to name; one side stands against all servers that it leaves out. */
const smaller = (sides: Sides) => (sides.length === 2 && sides[1]!.length < sides[0]!.length ? sides[1]! : sides[0]!);

function linksToChange(world: World, sides: Sides): { from: ServerId; to: ServerId; crosses: boolean }[] {
  const side = (server: ServerId) => sides.findIndex((members) => members.includes(server));
  const ids = world.nodes.map((node) => node.id);
  const links = ids.flatMap((from) => ids.map((to) => ({ from, to, crosses: side(from) !== side(to) })));
  return links.filter(({ from, to, crosses }) => from !== to && isCut(world, from, to) !== crosses);
}
