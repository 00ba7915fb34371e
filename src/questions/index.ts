/** The door of the room. `bounds.ts`, `judged.ts` and `words.ts` are doors of their own, which do not load the search. */
export type * from './types.ts';
export { worldAfter } from './by-hand.ts';
export { logsInquiry } from './logs/inquiry.ts';
export { LEVELS, needOf } from './needs.ts';
export { playSteps, whatNext } from './next.ts';
export { boundsFor } from './proposed.ts';
export { openSearch, type SearchOptions, walk } from './search.ts';
export { claimInquiry, SMALL_CLUSTER, withAllRules } from './starts.ts';
