/** Records the periods in which each leader may serve lease reads. A renewal extends a period instead of adding one. */
import type { ServerId, Term } from '../../raft/core/types.ts';
import { leaseEndOf } from '../../sim/engine/lease.ts';
import type { EventId, Micros } from '../../sim/state/types.ts';
import { nodeOf, type World } from '../../sim/state/world.ts';
import { type BoundedList, pushBounded } from './bounded-list.ts';

/** An unbroken period, in simulated time, in which a leader's own clock says that its lease is valid. */
export interface LeasePeriod {
  readonly server: ServerId;
  readonly term: Term;
  readonly at: Micros;
  /** For a lease that is still valid, the time at which it expires unless it is renewed. Infinity if the clock is stopped. */
  readonly until: Micros;
  /** The events that started the period and that last changed `until`. */
  readonly event: EventId;
  readonly lastEvent: EventId;
}

/** A stale leader's period can be followed by those of later leaders, so it is looked up among this many. */
const MAX_OPEN_PERIODS = 64;

/** Updates the periods after the world's latest event. A command, such as turning leases off, can affect every server. */
export function updateLeases(periods: BoundedList<LeasePeriod>, world: World): void {
  const { now, currentEvent } = world;
  const { id, server, command } = currentEvent;
  for (const node of command === null ? world.nodes.slice(server - 1, server) : world.nodes) {
    const until = Math.max(now, leaseEndOf(world, node) ?? now);
    const period = periods.items.slice(-MAX_OPEN_PERIODS).findLast((other) => other.server === node.id);
    if (period !== undefined && period.until > now) {
      if (period.until !== until)
        periods.items[periods.items.lastIndexOf(period)] = { ...period, until, lastEvent: id };
    } else if (until > now) {
      const term = node.server.persistent.currentTerm;
      pushBounded(periods, { server: node.id, term, at: now, until, event: id, lastEvent: id });
    }
  }
}

/** Returns the periods as they were in an earlier world of the same history. */
export const leasesAsOf = ({ items }: BoundedList<LeasePeriod>, world: World): LeasePeriod[] =>
  items
    .filter(({ event }) => event < world.events)
    .map((period) =>
      period.lastEvent < world.events
        ? period
        : { ...period, until: leaseEndOf(world, nodeOf(world, period.server))!, lastEvent: world.events - 1 },
    );
