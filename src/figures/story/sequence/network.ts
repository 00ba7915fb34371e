/** The rows for faults of the network, and the order of servers that keeps each side of a partition together. */
import { type ServerNames, withServerNames } from '#formats/server-names.ts';
import type { ServerId } from '#raft/core/types.ts';
import { serversText } from '#sim/util/english.ts';
import { boundariesIn, cutLinksOf, hasCut, sideOf } from '../../still/sides.ts';
import type { Network, Party, Sides } from '../../still/types.ts';
import { nameOfParty, type PartitionChange, type Row, type RowSubject } from '../types.ts';

const MAX_NAMED_LINKS = 12;

export function networkChanges(
  before: Network,
  after: Network,
  servers: readonly ServerId[],
  serverNames: ServerNames | undefined,
): readonly RowSubject[] {
  if (before === after) return [];
  const leavesCuts = after.cuts.some(([from, to]) => isAcross(before, from, to));
  const partition = { kind: 'partition', sides: after.sides, serverNames, ...(leavesCuts && { leavesCuts }) } as const;
  const text = linksText(before, after, serverNames);
  return [
    ...(before.sides.join(' ') === after.sides.join(' ') ? [] : [partition]),
    ...(text === '' ? [] : [{ kind: 'link', earlier: before, network: after, servers, serverNames, text } as const]),
  ];
}

const isAcross = ({ sides }: Network, a: ServerId, b: ServerId): boolean => sideOf(sides, a) !== sideOf(sides, b);

/** Names the single links that have changed. A cut that has become part of a partition has not. */
export function linksText(before: Network, after: Network, names: ServerNames | undefined): string {
  function clause(verb: string, cuts: Network['cuts']): string | [] {
    const changed = { sides: [], cuts };
    const links = cutLinksOf(changed).map(([from, to]) => {
      const [sender, receiver] = [from, to].map((id) => nameOfParty(id, names));
      return hasCut(changed, to, from)
        ? { long: `between ${sender} and ${receiver}`, short: `${sender}–${receiver}` }
        : { long: `from ${sender} to ${receiver}`, short: `${sender} to ${receiver}` };
    });
    if (links.length <= 1) return links[0] ? `${verb} ${links[0].long}` : [];
    const list = links.length > MAX_NAMED_LINKS ? '' : `: ${links.map(({ short }) => short).join(', ')}`;
    return `${links.length} links ${verb}${list}`;
  }
  const newCuts = after.cuts.filter((link) => !hasCut(before, ...link));
  return [
    clause(
      'healed',
      before.cuts.filter((link) => !hasCut(after, ...link) && !isAcross(after, ...link)),
    ),
    clause(
      'still cut',
      newCuts.filter((link) => isAcross(before, ...link)),
    ),
    clause(
      'cut',
      newCuts.filter((link) => !isAcross(before, ...link)),
    ),
  ]
    .flat()
    .join('; ');
}

/** Names the sides, unless zigzags between the servers in `order` show them. */
export const partitionText = (
  order: readonly ServerId[] | null,
  { sides, leavesCuts, serverNames }: Omit<PartitionChange, 'kind'>,
): string =>
  sides.length === 0
    ? `partition ${leavesCuts ? 'partly ' : ''}heals`
    : order !== null && boundariesIn(order, sides).length < sides.length
      ? 'partition'
      : `partition: ${withServerNames(sides.map(serversText).join(' | '), serverNames)}`;

/** The servers keep their usual order unless another one needs fewer zigzags. */
function orderServers(ids: readonly ServerId[], partitions: readonly Sides[]): readonly ServerId[] {
  const cost = (order: readonly ServerId[]): number =>
    partitions.reduce((total, sides) => total + boundariesIn(order, sides).length, 0);
  let best = ids;
  for (const sides of partitions)
    for (const direction of [1, -1]) {
      const order = best.toSorted((a, b) => direction * (sideOf(sides, a) - sideOf(sides, b)));
      if (cost(order) < cost(best)) best = order;
    }
  return best;
}

/** Puts the clients first, and then the servers in an order that suits the partitions in `rows`. */
export function orderParties(parties: readonly Party[], rows: readonly Row[]): readonly Party[] {
  const sorted = [...new Set(parties)].sort((a, b) => Math.abs(a) - Math.abs(b));
  const partitions = rows.flatMap(({ subject }) => (subject?.kind === 'partition' ? [subject.sides] : []));
  return [
    ...sorted.filter((party) => party < 0),
    ...orderServers(
      sorted.filter((party) => party > 0),
      partitions,
    ),
  ];
}
