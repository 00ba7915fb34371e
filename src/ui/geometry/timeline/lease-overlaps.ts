/** Finds the times at which two leaders both hold a lease, so that one of them can serve a stale read. */
import type { LeasePeriod } from '../../../history/index.ts';
import type { Micros } from '../../../sim/state/types.ts';

export interface LeaseOverlap {
  readonly at: Micros;
  readonly until: Micros;
}

/** `leases` must be sorted by their start. */
export const leaseOverlaps = (leases: readonly LeasePeriod[]): readonly LeaseOverlap[] =>
  leases.flatMap((later, i) => {
    const until = Math.min(later.until, Math.max(...leases.slice(0, i).map((earlier) => earlier.until)));
    return until > later.at ? [{ at: later.at, until }] : [];
  });
