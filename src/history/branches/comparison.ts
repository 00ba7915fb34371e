/** Two futures beside each other: at the same time, and at their ends. */
import { diffWorlds } from './differences.ts';
import { isBefore } from '../record/moment.ts';
import { endMoment, currentMoment } from '../record/navigation.ts';
import { worldAt, worldAtTime } from '../record/replay.ts';
import { branchById, type Branches, divergenceOf, shownBranch } from './branch.ts';
import type { BranchId, BranchComparisonResult, BranchDifference } from './types.ts';

/** What can be the same in both; that nobody has a snapshot would only be noise. */
const COMPARED_FIELDS = [
  'status',
  'role',
  'currentTerm',
  'votedFor',
  'votes',
  'leaderId',
  'log',
  'commitIndex',
  'lastApplied',
  'messages',
  'cuts',
  'violations',
] as const satisfies readonly BranchDifference['what'][];

/** The branch that is shown beside another, at the present time; null when there is no such other. */
export function compareBranches(branches: Branches, other: BranchId): BranchComparisonResult | null {
  const a = shownBranch(branches);
  const b = branchById(branches, other);
  if (b === undefined || b === a) return null;
  const { world } = a.history;
  const at = world.now;
  const moment = currentMoment(a.history);
  const parting = divergenceOf(branches, a, b);
  // Time does not tell where between the events of one instant; as long as both have the same events, their number does.
  const apart = parting === null || isBefore(parting, moment);
  const found = diffWorlds(world, apart ? worldAtTime(b.history, at) : worldAt(b.history, moment));
  const end = endMoment(b.history).now;
  return {
    a: a.id,
    b: b.id,
    at,
    differences: found,
    same: COMPARED_FIELDS.filter((what) => found.every((difference) => difference.what !== what)),
    divergesAt: parting?.now ?? 0,
    aEndsAt: null,
    bEndsAt: end < at ? end : null,
    atEnds: diffWorlds(a.history.end, b.history.end),
  };
}
