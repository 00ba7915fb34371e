/**
 * The statements about Raft that lessons and quizzes rely on: what always holds, what never happens, and what can
 * happen. Content refers to claims by id, and `claims.test.ts` verifies each claim with a search.
 */
import { INVARIANT_CLAIMS } from './invariants.ts';
import type { Claim } from './claim.ts';
import { COMMIT_CLAIMS } from './commits.ts';
import { DEPOSED_LEADER_CLAIMS } from './deposed-leader.ts';
import { ELECTION_CLAIMS } from './elections.ts';
import { FIGURE_7_CLAIMS } from './figure-7.ts';
import { PROPERTY_LIMIT_CLAIMS } from './property-limits.ts';

export { INVARIANT_CLAIMS };

const nonInvariantClaims = {
  ...ELECTION_CLAIMS,
  ...COMMIT_CLAIMS,
  ...DEPOSED_LEADER_CLAIMS,
  ...FIGURE_7_CLAIMS,
  ...PROPERTY_LIMIT_CLAIMS,
};
export const CLAIMS: Readonly<Record<keyof typeof nonInvariantClaims, Claim>> = nonInvariantClaims;

export type ClaimId = keyof typeof INVARIANT_CLAIMS | keyof typeof nonInvariantClaims;

/** Returns a claim by id. An invariant gets a default cluster, and bounds small enough for an interactive search. */
export function getClaim(id: ClaimId): Claim {
  if (id in CLAIMS) return CLAIMS[id as keyof typeof nonInvariantClaims];
  const { statement, isViolatedBy } = INVARIANT_CLAIMS[id as keyof typeof INVARIANT_CLAIMS];
  return {
    statement,
    kind: 'unreachable',
    initialCluster: { servers: 3 },
    bounds: { term: 3, maxLogLength: 2 },
    matchesStep: isViolatedBy,
  };
}
