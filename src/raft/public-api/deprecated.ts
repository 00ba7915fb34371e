/** Former names that the package still exports. Nothing in this repository uses them. */
import { serverFromSpec } from './functions.ts';
import { RULE_BY_DISABLED_RULE } from './rule-table.ts';
import type { RuleReport } from './types.ts';
import type { HeartbeatRounds, PartialSnapshot, ReadMode, SnapshotTransfer } from '../core/types.ts';
import { type DisabledRuleId, DISABLED_RULE_IDS } from '../disabled-rules/index.ts';
import { bootNewServer } from '../persistence/recovery.ts';
import type { ConfigurationEntrySpec, ConfigurationSpec, ServerSpec } from '../server-spec.ts';
import { releasedRuleId, type ReleasedRuleId } from '../disabled-rules/released-ids.ts';

/** @deprecated Use `bootNewServer`. */
export const bootNewcomer: typeof bootNewServer = bootNewServer;
/** @deprecated Use `serverFromSpec`. */
export const serverGiven: typeof serverFromSpec = serverFromSpec;
/** @deprecated Use `RULE_BY_DISABLED_RULE`. */
export const MUTANT_RULES = Object.fromEntries(
  DISABLED_RULE_IDS.map((id) => [releasedRuleId(id), RULE_BY_DISABLED_RULE[id]]),
) as {
  readonly [Id in DisabledRuleId as ReleasedRuleId<Id>]: (typeof RULE_BY_DISABLED_RULE)[Id];
};
/** @deprecated Use `ServerSpec`. */
export type Given = ServerSpec;
/** @deprecated Use `ConfigurationEntrySpec`. */
export type GivenChange = ConfigurationEntrySpec;
/** @deprecated Use `ConfigurationSpec`. */
export type Members = ConfigurationSpec;
/** @deprecated Use `ReadMode`. */
export type ReadWay = ReadMode;
/** @deprecated Use `DisabledRuleId`. */
export type MutantId = ReleasedRuleId;
/** @deprecated Use `RuleReport`. */
export type Fired = RuleReport;
/** @deprecated Use `HeartbeatRounds`. */
export type Rounds = HeartbeatRounds;
/** @deprecated Use `SnapshotTransfer`. */
export type Sending = SnapshotTransfer;
/** @deprecated Use `PartialSnapshot`. */
export type Receiving = PartialSnapshot;
