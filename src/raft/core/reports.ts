/** A report that a rule was evaluated: the rule, whether it acted or rejected something, and the values it used. */
import type { RuleId } from '../catalog/index.ts';

export interface Fired {
  readonly rule: RuleId;
  readonly verdict: 'acted' | 'refused';
  /** The values behind the verdict, named as in Figure 2. Empty if they can be read from the server's state. */
  readonly facts: Facts;
}
export type Facts = Readonly<Record<string, number>>;

const NO_FACTS: Facts = {};

/** Creates a report without facts. Store it in a module constant, so that all steps share one object. */
export const actedReport = (rule: RuleId): readonly Fired[] => [{ rule, verdict: 'acted', facts: NO_FACTS }];

export const actedReportWithFacts = (rule: RuleId, facts: Facts): readonly Fired[] => [
  { rule, verdict: 'acted', facts },
];

/** Creates a report that a rule rejected or delayed something, with the values that caused it. */
export const rejectedReport = (rule: RuleId, facts: Facts): readonly Fired[] => [{ rule, verdict: 'refused', facts }];
