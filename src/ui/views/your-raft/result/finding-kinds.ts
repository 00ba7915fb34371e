import type { Finding } from '../../../../log-analysis/checks/types.ts';

/** The log proves a violation, shows a lack of progress (a stall), or only looks suspicious (a warning). */
export const FINDING_KINDS = ['violation', 'stall', 'warning'] as const;

export const kindOfFinding = ({ isProven, isStall }: Finding): (typeof FINDING_KINDS)[number] =>
  isProven ? 'violation' : isStall ? 'stall' : 'warning';
