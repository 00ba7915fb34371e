/**
 * Raft as a pure function: `step(server, input, options)`. To start a server, create it with `bootServer` and step it
 * with a `start` or `restart` input.
 *
 * `Fired` is the report of one rule in a step, and `Facts` are the values that the rule looked at. A mutant disables
 * one rule. A `RuleBox` is a group of rules in the catalog, and a `Serial` is a session id with a sequence number.
 */
export { configurationOf, majorityOf, nextConfiguration, votersOf } from './core/configuration.ts';
export { committedIndex, type VoteResult, voteResult } from './decisions.ts';
export type { Facts, Fired } from './core/reports.ts';
export { type ServerSpec, type ConfigurationEntrySpec, type ConfigurationSpec, serverFromSpec } from './server-spec.ts';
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
} from './core/log.ts';
export type * from './core/messages.ts';
export { MUTANT_RULES, type MutantId, rulesWith } from './mutants/index.ts';
export { defaultOptions } from './options.ts';
export { bootNewServer, bootServer } from './persistence/recovery.ts';
export { RULES, type RuleBox, type RuleEntry, type RuleId } from './catalog/index.ts';
export { type Rules, rules } from './core/rules.ts';
export {
  executeOnce,
  registerClient,
  type Serial,
  serialOf,
  type Session,
  type Sessions,
  type SessionStep,
} from './clients/sessions.ts';
export { step } from './step.ts';
export * from './core/types.ts';
export * from './deprecated.ts';
