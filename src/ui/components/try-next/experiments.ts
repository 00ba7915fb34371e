/** Reads from a run's commands what the user has tried, by a suggestion or by hand. */
import type { ServerId } from '#raft/core/types.ts';
import type { RunCommand } from '#sim/state/types.ts';

export type Experiment = 'writeWhileDown' | 'restart' | 'isolate' | 'writeWhileIsolated' | 'loseMajority';

export function experimentsIn(commands: readonly RunCommand[], voters: readonly ServerId[]): ReadonlySet<Experiment> {
  const tried = new Set<Experiment>();
  const down = new Set<ServerId>();
  let isolated: readonly ServerId[] = [];
  const hasMajority = (): boolean => 2 * voters.filter((id) => !down.has(id)).length > voters.length;
  for (const { name, args } of commands) {
    if (name === 'crash') down.add(args.server);
    if (name === 'restart' && down.delete(args.server)) tried.add('restart');
    if (name === 'crash' && !hasMajority()) tried.add('loseMajority');
    if (name === 'healAll') isolated = [];
    if (name === 'partition') isolated = args.sides.flatMap((side) => (side.length === 1 ? side : []));
    if (isolated.length > 0) tried.add('isolate');
    if (name === 'write' && down.size > 0 && hasMajority()) tried.add('writeWhileDown');
    if (name === 'write' && isolated.some((id) => id !== args.target)) tried.add('writeWhileIsolated');
  }
  return tried;
}
