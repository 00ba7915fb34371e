/**
 * What our texts say about all runs of Raft: what always holds, what never happens, and what can. A text names its claims
 * beside it; `claims.test.ts` searches for runs that refute or prove them.
 */
import { INVARIANT_CLAIMS } from './invariants.ts';
import type { Claim } from './claim.ts';
import { COMMIT_CLAIMS } from './commits.ts';
import { DEPOSED_LEADER_CLAIMS } from './deposed-leader.ts';
import { ELECTION_CLAIMS } from './elections.ts';
import { FIGURE_7_CLAIMS } from './figure-7.ts';

export { INVARIANT_CLAIMS };

const claims = { ...ELECTION_CLAIMS, ...COMMIT_CLAIMS, ...DEPOSED_LEADER_CLAIMS, ...FIGURE_7_CLAIMS };
export const CLAIMS: Readonly<Record<keyof typeof claims, Claim>> = claims;

export type ClaimId = keyof typeof INVARIANT_CLAIMS | keyof typeof claims;

/** What always holds gets a start and bounds here that a reader can wait for. */
export function getClaim(id: ClaimId): Claim {
  if (id in CLAIMS) return CLAIMS[id as keyof typeof claims];
  const { statement, isViolatedBy } = INVARIANT_CLAIMS[id as keyof typeof INVARIANT_CLAIMS];
  return {
    statement,
    kind: 'never',
    start: { servers: 3 },
    bounds: { term: 3, entries: 2 },
    matchesStep: isViolatedBy,
  };
}
