/** What a majority agrees to (§5.2, §5.3), and what two majorities do while the members change (§6). */
import type { Facts } from './reports.ts';
import type { Rules } from './rules.ts';
import type { Index, ServerId } from './types.ts';

/** A number for each server, by its id. */
export type ServerSlots = Readonly<Record<ServerId, number>>;

/**
 * The highest index above `commitIndex` that at least `needed` voters hold, or `commitIndex` when there is none.
 * Every round climbs to the lowest copy above the last one, so the usual answer ("not yet") costs one look at each
 * voter, and nothing is ever sorted.
 */
export function agreedIndex(
  matchIndex: ServerSlots,
  voters: readonly ServerId[],
  needed: number,
  commitIndex: Index,
): Index {
  let agreed = commitIndex;
  for (;;) {
    let holders = 0;
    let lowest = Infinity;
    for (const voter of voters) {
      const match = matchIndex[voter]!;
      if (match > agreed) {
        holders++;
        if (match < lowest) lowest = match;
      }
    }
    // `holders` matters too: a broken quorum may need nobody.
    if (holders < needed || holders === 0) return agreed;
    agreed = lowest;
  }
}

/** How many have agreed, and how many it takes: of the first group that lacks its majority, else of the first. */
export interface QuorumCount {
  readonly agreed: number;
  readonly needed: number;
  /** JC-1: 1 when these are the old members, while they and the new ones decide; else 0. */
  readonly group: number;
}

export const hasQuorum = ({ agreed, needed }: Pick<QuorumCount, 'agreed' | 'needed'>): boolean => agreed >= needed;

/** Those that must agree, each by a majority of its own (JC-1): mostly there is one. */
export type QuorumGroups = readonly (readonly ServerId[])[];

/** CM-1, JC-1: the highest index above `commitIndex` that a majority of every group holds; else `commitIndex`. */
export function agreedIndexOfAllGroups(
  matchIndex: ServerSlots,
  groups: QuorumGroups,
  commitIndex: Index,
  self: ServerId,
  rules: Rules,
): Index {
  if (groups.length === 1) return agreedIn(matchIndex, groups[0]!, commitIndex, self, rules);
  return Math.min(...groups.map((group) => agreedIn(matchIndex, group, commitIndex, self, rules)));
}

const agreedIn = (
  matchIndex: ServerSlots,
  group: readonly ServerId[],
  commitIndex: Index,
  self: ServerId,
  rules: Rules,
) => rules.agreedIndex(matchIndex, rules.counted(group, self), rules.quorum(group), commitIndex);

/**
 * EL-3, CM-1: how the groups stand. A server agrees when its slot holds `least` or more. `self`: the server that counts.
 */
export function countQuorum(
  slots: ServerSlots,
  least: number,
  groups: QuorumGroups,
  self: ServerId,
  rules: Rules,
): QuorumCount {
  const first = countIn(slots, least, groups, 0, self, rules);
  if (groups.length === 1 || !hasQuorum(first)) return first;
  const second = countIn(slots, least, groups, 1, self, rules);
  return hasQuorum(second) ? first : second;
}

function countIn(
  slots: ServerSlots,
  least: number,
  groups: QuorumGroups,
  group: number,
  self: ServerId,
  rules: Rules,
): QuorumCount {
  const members = groups[group]!;
  let agreed = 0;
  for (const server of rules.counted(members, self)) if (slots[server]! >= least) agreed++;
  return { agreed, needed: rules.quorum(members), group };
}

/** EL-3: a server whose ballots these are wins if that is enough. Only a yes is a vote. */
export function countVotes(
  ballots: readonly number[],
  groups: QuorumGroups,
  self: ServerId,
  rules: Rules,
): QuorumCount {
  const votes = ballots.map((ballot) => (ballot === 1 ? 1 : 0));
  return countQuorum(votes, 1, groups, self, rules);
}

/** Values for a report, with the group where there are two. */
export const withGroup = (facts: Facts, groups: QuorumGroups, { group }: QuorumCount): Facts =>
  groups.length === 1 ? facts : { ...facts, outgoing: group };
