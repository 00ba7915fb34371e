/** A plan for given logs, carried out in steps of the search: so the real servers confirm it. */
import { asks } from '../../explorer/claims/claim.ts';
import { leads } from '../../explorer/facts.ts';
import { type Cue, follow } from '../../explorer/follow.ts';
import type { Space, State } from '../../explorer/space.ts';
import type { Taken } from '../../explorer/types.ts';
import type { Options, ServerId } from '../../raft/index.ts';
import type { Bounds } from '../types.ts';
import { isSame, planFor, type Terms } from './plan.ts';

/** Null where there is no plan, or the start, the options or the bounds do not let it come true. */
export function builtRun(
  space: Space<unknown>,
  first: State,
  wanted: readonly Terms[],
  bounds: Bounds,
  options: Options,
): readonly Taken[] | null {
  const run: Taken[] = [];
  let state = first;
  const serverNow = (id: ServerId) => space.cluster(state).servers[id - 1]!;
  const termsAt = (id: ServerId): Terms => {
    const { entries, length } = serverNow(id).persistent.log;
    return entries.slice(0, length).map(({ term }) => term);
  };

  /** Gives up where the step is not possible, or changes nothing any more. */
  function repeat(cue: Cue, isDone: () => boolean): void {
    while (!isDone()) {
      const followed = follow(space, [cue], state);
      const [taken] = followed.run;
      if (taken === undefined || taken.after === taken.before || run.length >= Math.min(bounds.steps, MOST_STEPS))
        return;
      run.push(taken);
      state = followed.state;
    }
  }

  for (const { term, leader, voters, logs } of planFor(wanted, bounds.term, options.maxEntries === 1) ?? []) {
    repeat({ do: 'restart', server: leader }, () => !leads(serverNow(leader)));
    repeat({ do: 'timeout', server: leader }, () => serverNow(leader).persistent.currentTerm >= term);
    for (const voter of voters) repeat(asks(leader, voter), () => serverNow(voter).persistent.currentTerm >= term);
    // A leader sends all that it has, so whoever is to get less is served before it writes more.
    const changing = [...logs.entries()].filter(([i, log]) => !isSame(log, termsAt(i + 1)));
    for (const [i, log] of changing.sort(([, a], [, b]) => a.length - b.length)) {
      repeat({ do: 'write', server: leader }, () => termsAt(leader).length >= log.length);
      repeat(asks(leader, i + 1), () => isSame(termsAt(i + 1), log));
    }
  }
  return wanted.every((log, i) => isSame(log, termsAt(i + 1))) ? run : null;
}

const MOST_STEPS = 500;
