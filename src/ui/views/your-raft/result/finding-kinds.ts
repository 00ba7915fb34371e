import type { Finding } from '../../../../log-analysis/checks/types.ts';

export const FINDING_KINDS = ['violation', 'stall', 'warning'] as const;

export const kindOfFinding = ({ isProven, isStall }: Finding): (typeof FINDING_KINDS)[number] =>
  isProven ? 'violation' : isStall ? 'stall' : 'warning';
