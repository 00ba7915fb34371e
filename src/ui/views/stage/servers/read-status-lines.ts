/** What a server does for readers, and what its clock does to that. Each line is a list of texts, the longest first. */
import { pluralize } from '../../../../narration/index.ts';
import type { ServerState } from '../../../store/index.ts';

type Line = readonly string[];

/** What matters most comes first; none for most servers. */
export function readStatusLines({ reads, lease, clockRate }: ServerState, now: number): readonly Line[] {
  const clock = clockRate === undefined ? undefined : [`clock runs at ${clockRate} %`, `clock ${clockRate} %`];
  return [reads && readsLine(reads), lease && leaseLine(lease.ends - now), clock].filter((line) => line !== undefined);
}

function readsLine({ count, waitsFor, readIndex }: NonNullable<ServerState['reads']>): Line {
  const what = { commit: 'commit', round: 'majority', leader: 'leader', apply: `entry ${readIndex}` }[waitsFor];
  const who = count === 1 ? 'read awaits' : `${count} reads await`;
  return [`${who} ${what}`, pluralize(count, 'read waits', 'reads wait')];
}

function leaseLine(left: number): Line {
  if (left === Infinity) return ['its lease stands still', 'lease stands'];
  const span = `${Math.ceil(left / 1000)} ms`;
  return left > 0 ? [`lease ends in ${span}`, `lease ${span}`] : ['lease has run out', 'no lease'];
}
