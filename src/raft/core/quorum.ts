/** Counts votes and replicas toward a majority (§5.2, §5.3), or toward both majorities in joint consensus (§6). */
import type { Facts } from './reports.ts';
import type { Rules } from './rules.ts';
import type { Index, ServerId } from './types.ts';

/** A number for each server, indexed by server id. */
export type ValuesByServer = Readonly<Record<ServerId, number>>;

/**
 * Returns the highest index above `commitIndex` that at least `needed` voters store, or `commitIndex` if there is none.
 * Each pass advances to the next higher matchIndex. This avoids sorting, and the common case of no progress takes a
 * single pass.
 */
export function highestMajorityIndex(
  matchIndex: ValuesByServer,
  voters: readonly ServerId[],
  needed: number,
  commitIndex: Index,
): Index {
  let majorityIndex = commitIndex;
  for (;;) {
    let replicaCount = 0;
    let lowestMatch = Infinity;
    for (const voter of voters) {
      const match = matchIndex[voter]!;
      if (match > majorityIndex) {
        replicaCount++;
        if (match < lowestMatch) lowestMatch = match;
      }
    }
    // Also stop when there are no replicas, because a disabled quorum rule can make `needed` 0.
    if (replicaCount < needed || replicaCount === 0) return majorityIndex;
    majorityIndex = lowestMatch;
  }
}

/** The tally of the first group that lacks a majority, or of the first group if every group has one. */
export interface QuorumCount {
  readonly agreedCount: number;
  readonly needed: number;
  /** JC-1: 1 if the tally is for C_old during joint consensus, and 0 otherwise. */
  readonly groupIndex: number;
}

export const hasQuorum = ({ agreedCount, needed }: Pick<QuorumCount, 'agreedCount' | 'needed'>): boolean =>
  agreedCount >= needed;

/** The groups that each need their own majority (JC-1). There is only one, except during joint consensus. */
export type QuorumGroups = readonly (readonly ServerId[])[];

/** CM-1, JC-1: returns the highest index that a majority of every group stores, but at least `commitIndex`. */
export function majorityIndexOfAllGroups(
  matchIndex: ValuesByServer,
  groups: QuorumGroups,
  commitIndex: Index,
  self: ServerId,
  rules: Rules,
): Index {
  if (groups.length === 1) return majorityIndexOfGroup(matchIndex, groups[0]!, commitIndex, self, rules);
  return Math.min(...groups.map((group) => majorityIndexOfGroup(matchIndex, group, commitIndex, self, rules)));
}

// `rules.counted` returns the servers that count toward the majority, `rules.quorum` the size of that majority, and
// `rules.agreedIndex` the highest index that so many of those servers store.
const majorityIndexOfGroup = (
  matchIndex: ValuesByServer,
  group: readonly ServerId[],
  commitIndex: Index,
  self: ServerId,
  rules: Rules,
) => rules.agreedIndex(matchIndex, rules.counted(group, self), rules.quorum(group), commitIndex);

/** EL-3, CM-1: counts the servers whose value is at least `threshold`. `self` is the server that is counting. */
export function countQuorum(
  values: ValuesByServer,
  threshold: number,
  groups: QuorumGroups,
  self: ServerId,
  rules: Rules,
): QuorumCount {
  const newVotersCount = countInGroup(values, threshold, groups, 0, self, rules);
  if (groups.length === 1 || !hasQuorum(newVotersCount)) return newVotersCount;
  const oldVotersCount = countInGroup(values, threshold, groups, 1, self, rules);
  return hasQuorum(oldVotersCount) ? newVotersCount : oldVotersCount;
}

function countInGroup(
  values: ValuesByServer,
  threshold: number,
  groups: QuorumGroups,
  groupIndex: number,
  self: ServerId,
  rules: Rules,
): QuorumCount {
  const members = groups[groupIndex]!;
  let agreedCount = 0;
  for (const server of rules.counted(members, self)) if (values[server]! >= threshold) agreedCount++;
  return { agreedCount, needed: rules.quorum(members), groupIndex };
}

/** EL-3: counts the granted votes among a candidate's ballots (see `Candidate.votes`). */
export function countVotes(
  ballots: readonly number[],
  groups: QuorumGroups,
  self: ServerId,
  rules: Rules,
): QuorumCount {
  // A ballot is 0 for no reply, 1 for granted and 2 for denied.
  const votes = ballots.map((ballot) => (ballot === 1 ? 1 : 0));
  return countQuorum(votes, 1, groups, self, rules);
}

/** During joint consensus, adds the counted group to the facts of a report: `outgoing` is 1 for C_old. */
export const withJointConsensusGroup = (facts: Facts, groups: QuorumGroups, { groupIndex }: QuorumCount): Facts =>
  groups.length === 1 ? facts : { ...facts, outgoing: groupIndex };
