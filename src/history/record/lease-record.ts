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
  /** The event that started the period. */
  readonly event: EventId;
}

export interface RecordedLease {
  readonly period: LeasePeriod;
  /** No later event has changed the period's end. */
  readonly lastEvent: EventId;
}

/** A stale leader's period can be followed by those of later leaders, so it is looked up among this many. */
const MAX_OPEN_PERIODS = 64;

/** Updates the periods after the world's latest event. A command, such as turning leases off, can affect every server. */
export function updateLeases(leases: BoundedList<RecordedLease>, world: World): void {
  const { now, currentEvent } = world;
  const { id, server, command, before, after } = currentEvent;
  if (world.options.leases !== true && leases.items.length === 0) return;
  if (command === null && before?.volatile.role.name === 'follower' && after?.volatile.role.name === 'follower') return;
  for (const node of command === null ? world.nodes.slice(server - 1, server) : world.nodes) {
    const until = Math.max(now, leaseEndOf(world, node) ?? now);
    const latest = leases.items.slice(-MAX_OPEN_PERIODS).findLast(({ period }) => period.server === node.id);
    if (latest !== undefined && latest.period.until > now) {
      if (latest.period.until !== until)
        leases.items[leases.items.lastIndexOf(latest)] = { period: { ...latest.period, until }, lastEvent: id };
    } else if (until > now) {
      const term = node.server.persistent.currentTerm;
      pushBounded(leases, { period: { server: node.id, term, at: now, until, event: id }, lastEvent: id });
    }
  }
}

/** Returns the leases as they were in an earlier world of the same history. */
export const leasesAsOf = ({ items }: BoundedList<RecordedLease>, world: World): RecordedLease[] =>
  items
    .filter(({ period }) => period.event < world.events)
    .map((lease) => {
      if (lease.lastEvent < world.events) return lease;
      const until = leaseEndOf(world, nodeOf(world, lease.period.server))!;
      return { period: { ...lease.period, until }, lastEvent: world.events - 1 };
    });
