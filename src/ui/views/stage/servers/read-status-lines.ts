/** Status lines for a server's pending reads, lease and clock. Each line is a list of texts, the longest first. */
import { pluralize } from '../../../../narration/index.ts';
import type { ServerState } from '../../../store/index.ts';

type Line = readonly string[];

/** Returns the lines in order of importance. Most servers have none. */
export function readStatusLines({ reads, lease, clockRate }: ServerState, now: number): readonly Line[] {
  // `clockRate` is set only for a drifting clock. `lease.ends` is the lease's expiry time.
  const clock = clockRate === undefined ? undefined : [`clock runs at ${clockRate}%`, `clock ${clockRate}%`];
  return [reads && readsLine(reads), lease && leaseLine(lease.ends - now), clock].filter((line) => line !== undefined);
}

function readsLine({ count, waitsFor, readIndex }: NonNullable<ServerState['reads']>): Line {
  // `waitsFor` is what the oldest pending read is waiting for.
  const awaitedText = { commit: 'a commit', round: 'a majority', leader: 'readIndex', apply: `entry ${readIndex}` }[
    waitsFor
  ];
  const reads = count === 1 ? 'read needs' : `${count} reads need`;
  return [`${reads} ${awaitedText}`, `${pluralize(count, 'read', 'reads')} waiting`, pluralize(count, 'read', 'reads')];
}

function leaseLine(timeLeft: number): Line {
  if (timeLeft === Infinity) return ['lease timer is frozen', 'lease frozen'];
  const span = `${Math.ceil(timeLeft / 1000)} ms`;
  return timeLeft > 0
    ? [`lease expires in ${span}`, `lease: ${span} left`, `lease ${span}`]
    : ['lease expired', 'no lease'];
}
