/**
 * The model checker's entry point. `bounds.ts`, `supported-checks.ts` and `text.ts` can be imported by themselves, which
 * doesn't load the engine.
 */
export type * from './types.ts';
/** Returns the world after a run's last command. */
export { worldAfterLastCommand } from './replay/manual-world.ts';
/** A problem is a query with its own starting run. This one asks for a run that produces the given logs. */
export { problemForLogs } from './log-planner/problem.ts';
/** The rules that the levels of the "Break it" game turn off, and the evidence that each rule is needed. */
export { BREAK_IT_LEVELS, getRuleNecessity } from './rule-necessity.ts';
/** `listNextOutcomes` lists what can change next, and `playSteps` replays one of those outcomes in the simulator. */
export { playSteps, listNextOutcomes } from './next-steps.ts';
export { defaultBoundsFor } from './default-bounds.ts';
/** `walkSteps` replays the steps that the user has chosen, and lists the possible next ones. */
export { startModelCheck, type ModelCheckOptions, walkSteps } from './search.ts';
export { problemForClaim, SMALL_CLUSTER_PROBLEM, withAllRules } from './problems.ts';
