import type { Finding } from '../../../../log-analysis/checks/types.ts';

/** What a check finds in a log file: a proven violation, a lack of progress (stall), or a suspicion (warning). */
export const FINDING_KINDS = ['violation', 'stall', 'warning'] as const;

export const kindOfFinding = ({ isProven, isStall }: Finding): (typeof FINDING_KINDS)[number] =>
  isProven ? 'violation' : isStall ? 'stall' : 'warning';
