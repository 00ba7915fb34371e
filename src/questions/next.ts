/** What could come next: all runs of one or two steps, grouped by what is different afterwards. */
import { followAll, successors } from '../explorer/follow.ts';
import { NO_GHOST } from '../explorer/known.ts';
import { Space, type State } from '../explorer/space.ts';
import type { Node, Taken } from '../explorer/types.ts';
import { bootServer } from '../raft/index.ts';
import type { Parsed, World } from '../sim/index.ts';
import { ELECTIONS_ONLY } from './bounds.ts';
import { prepare } from './by-hand.ts';
import { type Difference, differencesOf } from './differences.ts';
import { sizeProblem } from './limits.ts';
import { modelOf } from './model.ts';
import { replay } from './replay.ts';
import { stepOf } from './says.ts';
import type { Choice, Played, Prospect } from './types.ts';

const ORDER: readonly Prospect['about'][] = ['leader', 'commit', 'log', 'vote', 'role', 'term'];

const spaceOf = (prepared: World): Space<unknown> =>
  new Space(
    modelOf(
      prepared,
      { ...ELECTIONS_ONLY, term: Infinity, writes: Infinity, crashes: Infinity },
      { observer: NO_GHOST, goal: {} },
    ),
  );

/** A server that is down has lost its role already (PS-4). */
function differencesAt({ server, down }: Node, after: Node): readonly Difference[] {
  if (!down) return differencesOf(server, after.server);
  if (after.down) return [];
  return [
    { about: 'role', does: 'runs again' },
    ...differencesOf(bootServer(server.id, server.persistent), after.server),
  ];
}

/** The most telling first. */
export function whatNext(world: World): Parsed<{ prospects: readonly Prospect[] }> {
  const problem = sizeProblem(world);
  if (problem !== null) return { ok: false, problem };
  const space = spaceOf(prepare(world).world);
  const stepsFrom = (state: State) => successors(space, state).filter(({ taken }) => taken.after !== taken.before);
  const prospects = new Map<string, Prospect>();

  function count(...run: readonly Taken[]): void {
    for (const [i, node] of run.at(-1)!.after.nodes.entries()) {
      const { server } = node;
      for (const { about, does } of differencesAt(run[0]!.before.nodes[i]!, node)) {
        const differs = `S${server.id} ${does}`;
        const { runs = 0, steps = run.map((taken) => stepOf(taken, world.options)) } = prospects.get(differs) ?? {};
        prospects.set(differs, { differs, about, server: server.id, runs: runs + 1, steps });
      }
    }
  }

  const firsts = stepsFrom(space.first);
  for (const { taken } of firsts) count(taken);
  for (const first of firsts) for (const { taken } of stepsFrom(first.state)) count(first.taken, taken);
  const order = (a: Prospect, b: Prospect) =>
    ORDER.indexOf(a.about) - ORDER.indexOf(b.about) || a.steps.length - b.steps.length || a.server - b.server;
  return { ok: true, prospects: [...prospects.values()].sort(order) };
}

/** Plays the steps of a prospect of this world. */
export function playSteps(world: World, choices: readonly Choice[]): Played {
  const prepared = prepare(world);
  return replay(prepared, followAll(spaceOf(prepared.world), choices).run);
}
