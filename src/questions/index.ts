/** The door of the room. `bounds.ts`, `judged.ts` and `words.ts` are doors of their own, which do not load the search. */
export type * from './types.ts';
export { worldAfter } from './by-hand.ts';
export { problemForLogs } from './logs/inquiry.ts';
export { BREAK_IT_LEVELS, getRuleNecessity } from './needs.ts';
export { playSteps, listNextOutcomes } from './next.ts';
export { defaultBoundsFor } from './proposed.ts';
export { startModelCheck, type ModelCheckOptions, walkSteps } from './search.ts';
export { problemForClaim, SMALL_CLUSTER_PROBLEM, withAllRules } from './starts.ts';
