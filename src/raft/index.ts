/**
 * Raft as a pure function, `step(server, input, options)`, and what most other layers need to call it. The package's
 * exports are in `public-api`.
 */
export type { RuleId } from './catalog/index.ts';
export { majorityOf } from './core/quorum.ts';
export {
  append,
  emptyLog,
  type Entry,
  entryAt,
  lastIndex,
  lastTerm,
  type Log,
  snapshotOf,
  termAt,
  truncate,
} from './core/log.ts';
export type * from './core/messages.ts';
export * from './core/types.ts';
export type { DisabledRuleId } from './disabled-rules/index.ts';
export { defaultOptions } from './options.ts';
export { bootNewServer, bootServer } from './persistence/recovery.ts';
export { serverFromSpec } from './server-spec.ts';
export { step } from './step.ts';
