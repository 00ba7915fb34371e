/**
 * What our texts say about all runs of Raft: what always holds, what never happens, and what can. A text names its claims
 * beside it; `claims.test.ts` searches for runs that refute or prove them.
 */
import { ALWAYS } from './always.ts';
import type { Claim } from './claim.ts';
import { COMMITS } from './commits.ts';
import { DEPOSED } from './deposed.ts';
import { ELECTIONS } from './elections.ts';
import { FIGURE_7 } from './figure-7.ts';

export { ALWAYS };

const claims = { ...ELECTIONS, ...COMMITS, ...DEPOSED, ...FIGURE_7 };
export const CLAIMS: Readonly<Record<keyof typeof claims, Claim>> = claims;

export type ClaimId = keyof typeof ALWAYS | keyof typeof claims;

/** What always holds gets a start and bounds here that a reader can wait for. */
export function claimNamed(id: ClaimId): Claim {
  if (id in CLAIMS) return CLAIMS[id as keyof typeof claims];
  const { says, broken } = ALWAYS[id as keyof typeof ALWAYS];
  return { says, holds: 'never', start: { servers: 3 }, bounds: { term: 3, entries: 2 }, is: broken };
}
