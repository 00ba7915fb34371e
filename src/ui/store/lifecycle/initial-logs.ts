/** A run that begins with logs of somebody's choice. */
import type { Moment } from '../../../history/index.ts';
import { defaultRun, type RunCommand } from '../../../sim/index.ts';
import { inferVotedFor } from '../../../sim/starting-logs/votes.ts';
import type { InitialServer, Run } from '../../../sim/state/types.ts';

export interface StartingServer extends Pick<InitialServer, 'currentTerm' | 'log'> {
  readonly down: boolean;
}

/** Raft as published, whatever the present run has switched off. `known`: as soon as those that are down have crashed. */
export function createRunWithLogs(
  seed: number,
  servers: readonly StartingServer[],
): { readonly run: Run; readonly known: Moment } {
  const size = servers.length;
  const holders = servers.map(({ currentTerm, log }, i) => ({ id: i + 1, currentTerm, log }));
  const initial = holders.map((holder) => ({ ...holder, votedFor: inferVotedFor(holder, holders) }));
  // Every server boots first, which is an event each.
  const commands = servers
    .flatMap(({ down }, i) => (down ? [i + 1] : []))
    .map((server, i): RunCommand => ({ at: 0, after: size + i, name: 'crash', args: { server } }));
  return { run: { ...defaultRun(seed, size), initial, commands }, known: { events: size + commands.length, now: 0 } };
}
