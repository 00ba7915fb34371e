/** Log compaction (§7, diss. §5.1): each server independently replaces applied entries with a snapshot. */
import { configurationAt } from '../core/configuration.ts';
import { changeLog } from '../core/durability.ts';
import { actedReportWithFacts, rejectedReport } from '../core/reports.ts';
import { compacted, termAt } from '../core/log.ts';
import { addReport, type StepContext } from '../core/step-context.ts';
import type { Index, Options } from '../core/types.ts';

/**
 * SN-1, SN-2: `data` is the state machine as of entry `index`. A single write stores the snapshot and discards the
 * entries, so a crash can't separate the two. A leader may compact entries that followers still need (SN-10).
 */
export function compact(context: StepContext, index: Index, data: string, options: Options): void {
  const { persistent, volatile } = context.server;
  const { log } = persistent;
  if (index <= log.base.index || !options.rules.mayCompact(index, volatile.lastApplied)) {
    addReport(
      context,
      rejectedReport('SN-1', { index, lastApplied: volatile.lastApplied, lastIncludedIndex: log.base.index }),
    );
    return;
  }
  addReport(context, actedReportWithFacts('SN-1', { index }));
  const lastConfig = configurationAt(log, index, options);
  changeLog(context, compacted(log, { index, term: termAt(log, index), lastConfig, data }));
}
