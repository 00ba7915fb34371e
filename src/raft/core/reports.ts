/** Reports tell the user which rules a step evaluated, and with what result. They never affect the protocol. */
import type { RuleId } from '../catalog/index.ts';
import { withItem } from './short-lists.ts';

export interface RuleReport {
  readonly rule: RuleId;
  readonly verdict: RuleVerdict;
  /** The values behind the verdict, named as in Figure 2. Empty if they can be read from the server's state. */
  readonly facts: Facts;
}

/** A rule that delays something also counts as rejecting it. */
export type RuleVerdict = 'tookEffect' | 'rejected';

export type Facts = Readonly<Record<string, number>>;

/** A step in progress, which collects reports. */
export interface ReportCollector {
  reports: readonly RuleReport[];
}

export const tookEffectReport = (rule: RuleId, facts: Facts): RuleReport => ({ rule, verdict: 'tookEffect', facts });

export const rejectedReport = (rule: RuleId, facts: Facts): RuleReport => ({ rule, verdict: 'rejected', facts });

export function reportTookEffect(collector: ReportCollector, rule: RuleId, facts: Facts): void {
  collector.reports = withItem(collector.reports, tookEffectReport(rule, facts));
}

export function reportRejected(collector: ReportCollector, rule: RuleId, facts: Facts): void {
  collector.reports = withItem(collector.reports, rejectedReport(rule, facts));
}

/**
 * Returns a function that adds a report without facts, at most once per step. All steps share that report, so a step
 * that reports nothing else allocates nothing.
 */
/* @__NO_SIDE_EFFECTS__ */
export function reporterOf(rule: RuleId, verdict: RuleVerdict = 'tookEffect'): (collector: ReportCollector) => void {
  const report: RuleReport = { rule, verdict, facts: {} };
  const onlyThisReport = [report];
  return (collector) => {
    collector.reports = collector.reports.length === 0 ? onlyThisReport : withReportOnce(collector.reports, report);
  };
}

/** The loop is faster than `includes` on lists this short. */
function withReportOnce(reports: readonly RuleReport[], report: RuleReport): readonly RuleReport[] {
  for (const other of reports) if (other === report) return reports;
  return withItem(reports, report);
}
