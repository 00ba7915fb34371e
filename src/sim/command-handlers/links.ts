/** Executes the commands that cut, degrade and heal the links between servers. */
import type { ServerId } from '../../raft/core/types.ts';
import type { LINK_COMMANDS } from '../commands/links.ts';
import { degradeLink, findDegradedLink } from '../network/degraded-links.ts';
import { cutLink, openLink, restoreLink } from '../network/network.ts';
import { isCut, type World } from '../state/world.ts';
import type { CommandHandlers } from './handler.ts';
import { isFaulty, rejectCommand, unknownLink, unknownServer } from './preconditions.ts';

export const LINK_HANDLERS: CommandHandlers<typeof LINK_COMMANDS> = {
  cut: {
    check: (world, { a, b }) =>
      unknownLink(world, a, b) ??
      (isCut(world, a, b) && isCut(world, b, a) ? rejectCommand('linkIsCut', { from: a, to: b }) : null),
    apply: (world, { a, b }) => {
      cutLink(world, a, b);
      cutLink(world, b, a);
    },
  },
  cutOneWay: {
    check: (world, { from, to }) =>
      unknownLink(world, from, to) ?? (isCut(world, from, to) ? rejectCommand('linkIsCut', { from, to }) : null),
    apply: (world, { from, to }) => {
      cutLink(world, from, to);
    },
  },
  flakyLink: {
    check: (world, { from, to, loss }) =>
      unknownLink(world, from, to) ??
      (findDegradedLink(world, from, to)?.loss === loss ? rejectCommand('linkIsSo', { from, to }) : null),
    apply: (world, { from, to, loss }) => {
      degradeLink(world, from, to, { loss });
    },
  },
  slowLink: {
    check: (world, { from, to, by }) =>
      unknownLink(world, from, to) ??
      (findDegradedLink(world, from, to)?.delay === by ? rejectCommand('linkIsSo', { from, to }) : null),
    apply: (world, { from, to, by }) => {
      degradeLink(world, from, to, { delay: by });
    },
  },
  healLink: {
    check: (world, { a, b }) =>
      unknownLink(world, a, b) ??
      (isFaulty(world, a, b) || isFaulty(world, b, a) ? null : rejectCommand('linkIsOpen', { from: a, to: b })),
    apply: (world, { a, b }) => {
      restoreLink(world, a, b);
      restoreLink(world, b, a);
    },
  },
  healOneWay: {
    check: (world, { from, to }) =>
      unknownLink(world, from, to) ?? (isFaulty(world, from, to) ? null : rejectCommand('wayIsOpen', { from, to })),
    apply: (world, { from, to }) => {
      restoreLink(world, from, to);
    },
  },
  partition: {
    check: (world, { sides }) => {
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
  },
  healAll: {
    check: ({ cut, poorLinks, clients }) =>
      cut.includes(1) || poorLinks.length > 0 || clients.all.some(({ cutFrom }) => cutFrom.length > 0)
        ? null
        : rejectCommand('nothingIsCut'),
    apply: (world) => {
      for (const { id: from } of world.nodes) for (const { id: to } of world.nodes) restoreLink(world, from, to);
      for (const client of world.clients.all) client.cutFrom = [];
    },
  },
};

function linksToChange(
  world: World,
  sides: readonly (readonly ServerId[])[],
): { from: ServerId; to: ServerId; crosses: boolean }[] {
  const side = (server: ServerId) => sides.findIndex((members) => members.includes(server));
  const ids = world.nodes.map((node) => node.id);
  const links = ids.flatMap((from) => ids.map((to) => ({ from, to, crosses: side(from) !== side(to) })));
  return links.filter(({ from, to, crosses }) => from !== to && isCut(world, from, to) !== crosses);
}
