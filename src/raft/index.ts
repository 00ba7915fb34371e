/** Raft as a pure function: `step(server, input, options)`. A server starts as `bootServer(...)` plus a `restart`. */
export { configurationOf, majorityOf, nextConfiguration, votersOf } from './configuration.ts';
export { committedIndex, type VoteResult, voteResult } from './decisions.ts';
export type { Facts, Fired } from './fired.ts';
export { type Given, type GivenChange, type Members, serverGiven } from './given.ts';
export {
  append,
  compacted,
  emptyLog,
  type Entry,
  entryAt,
  lastIndex,
  lastTerm,
  type Log,
  type Payload,
  type Snapshot,
  snapshotOf,
  termAt,
  truncate,
} from './log.ts';
export type * from './messages.ts';
export { MUTANT_RULES, type MutantId, rulesWith } from './mutants.ts';
export { defaultOptions } from './options.ts';
export { bootNewcomer, bootServer } from './recovery.ts';
export { RULES, type RuleBox, type RuleEntry, type RuleId } from './rule-ids.ts';
export { type Rules, rules } from './rules.ts';
export {
  executeOnce,
  registerClient,
  type Serial,
  serialOf,
  type Session,
  type Sessions,
  type SessionStep,
} from './sessions.ts';
export { step } from './step.ts';
export * from './types.ts';
