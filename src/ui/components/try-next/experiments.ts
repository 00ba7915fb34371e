/** Reads from a run's commands what the user has tried, by a suggestion or by hand. */
import type { ServerId } from '#raft/core/types.ts';
import type { RunCommand } from '#sim/state/types.ts';

export type Experiment = 'writeWhileDown' | 'restart' | 'isolate' | 'writeWhileIsolated' | 'loseMajority';

const LINK_FAULTS: ReadonlySet<string> = new Set(['partition', 'cut', 'cutOneWay']);

export function experimentsIn(commands: readonly RunCommand[], voters: readonly ServerId[]): ReadonlySet<Experiment> {
  const tried = new Set<Experiment>();
  const down = new Set<ServerId>();
  let hasCutLinks = false;
  for (const { name, args } of commands) {
    if (name === 'crash') down.add(args.server);
    if (name === 'crash' && 2 * voters.filter((id) => down.has(id)).length >= voters.length) tried.add('loseMajority');
    if (name === 'restart' && down.delete(args.server)) tried.add('restart');
    if (name === 'partition' && args.sides.some((side) => side.length === 1)) tried.add('isolate');
    hasCutLinks = LINK_FAULTS.has(name) || (hasCutLinks && name !== 'healAll');
    if (name === 'write' && down.size > 0) tried.add('writeWhileDown');
    if (name === 'write' && hasCutLinks) tried.add('writeWhileIsolated');
  }
  return tried;
}
