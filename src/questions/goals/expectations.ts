/** The expectations of scenario files, asked of the states of a search. */
import * as v from 'valibot';
import type { Cluster } from '../../explorer/types.ts';
import { expectationNamed } from '../../scenarios/expectations/index.ts';
import type { CheckId, History, World } from '../../sim/index.ts';
import { machineAt } from '../../sim/machine.ts';
import { newcomersWithin } from '../model.ts';
import type { Bounds } from '../types.ts';
import { type Aim, demandServer, Unaskable } from './aim.ts';
import { posed, standInFor } from './stand-in.ts';
import { type Memory, type Watched, watching } from './watching.ts';

type Expected = Readonly<Record<string, unknown>>;

export function expected(prepared: World, given: Expected, not: boolean, bounds: Bounds): Aim<Watched> {
  const { holds = [], breaks = [], ...others } = read(given) as Expected & { holds?: CheckId[]; breaks?: CheckId[] };
  if ('store' in others && bounds.writes > 0) {
    throw new Unaskable(
      'The search does not try every value that a client could write. Allow no writes to ask about a store.',
    );
  }
  const text = JSON.stringify({ ...others, store: Object.keys(others['store'] ?? {}) });
  const named = [...text.matchAll(/\bS(\d+)/g)].map(([, id]) => Number(id));
  for (const id of named) demandServer(prepared, id, newcomersWithin(bounds));
  const memory: Memory[] = [];
  if ('leaders' in others) memory.push('leaders');
  if ('committed' in others) memory.push('ledger');
  const standIn = standInFor(prepared);
  const checks = Object.entries(others).map(([name, value]) => ({ ...expectationNamed(name)!, value: value as never }));

  function isSo({ nodes, ghost: { ghost, broken } }: Cluster<Watched>): boolean {
    if (holds.some((id) => broken.includes(id)) || !breaks.every((id) => broken.includes(id))) return false;
    standIn.ghost = ghost;
    const world = posed(standIn, nodes);
    if ('store' in others) {
      for (const node of world.nodes) node.machine = machineAt(node.durable.log, node.server.volatile.lastApplied);
    }
    // Those that are judged look at the present alone.
    return checks.every(({ check, value }) => check({ world } as History, value) === '');
  }

  return {
    observer: watching(prepared, [...holds, ...breaks], memory),
    goal: { reached: (cluster) => isSo(cluster) !== not },
    named,
    seesCrashes: ['role', 'leader', 'members', 'learners'].some((name) => name in others),
  };
}

function read(given: Expected): Expected {
  const values = Object.entries(given).map(([name, value]) => {
    const parsed = v.safeParse(expectationNamed(name)!.schema, value);
    if (!parsed.success) throw new Unaskable(parsed.issues[0].message);
    return [name, parsed.output] as const;
  });
  return Object.fromEntries(values);
}
