/** Turns the expectations of scenario files into search goals. */
import * as v from 'valibot';
import type { ModelCluster } from '../engine/types.ts';
import { withStandardKeys } from '../../formats/former-names.ts';
import { findExpectation } from '../../formats/scenario/expectations/index.ts';
import type { History } from '../../history/index.ts';
import type { CheckId, World } from '../../sim/index.ts';
import { stateMachineAt } from '../../sim/state/state-machine.ts';
import { newServersWithin } from '../model.ts';
import type { ModelCheckBounds } from '../types.ts';
import { type SearchTarget, requireServer, UnsupportedQueryError } from '../search-target.ts';
import { withServers, createProxyWorld } from './proxy-world.ts';
import { type GhostField, type SafetyGhost, safetyObserver } from './safety-observer.ts';

type Expected = Readonly<Record<string, unknown>>;

export function expectationTarget(
  prepared: World,
  given: Expected,
  negated: boolean,
  bounds: ModelCheckBounds,
): SearchTarget<SafetyGhost> {
  const {
    holds = [],
    breaks = [],
    ...others
  } = parseExpectations(given) as Expected & { holds?: CheckId[]; breaks?: CheckId[] };
  if ('store' in others && bounds.writes > 0) {
    throw new UnsupportedQueryError(
      'The model checker does not try every value that a client could write. To ask about the key-value store, set the bound on client writes to 0.',
    );
  }
  const text = JSON.stringify({ ...others, store: Object.keys(others['store'] ?? {}) });
  const named = [...text.matchAll(/\bS(\d+)/g)].map(([, id]) => Number(id));
  for (const id of named) requireServer(prepared, id, newServersWithin(bounds));
  const ghostFields: GhostField[] = [];
  if ('leaders' in others) ghostFields.push('leaders');
  if ('committed' in others) ghostFields.push('ledger');
  const proxy = createProxyWorld(prepared);
  const checks = Object.entries(others).map(([name, value]) => ({ ...findExpectation(name)!, value: value as never }));

  function meetsExpectations({ nodes, ghost: { ghost, broken } }: ModelCluster<SafetyGhost>): boolean {
    if (holds.some((id) => broken.includes(id)) || !breaks.every((id) => broken.includes(id))) return false;
    proxy.ghost = ghost;
    const world = withServers(proxy, nodes);
    if ('store' in others) {
      for (const node of world.nodes) node.machine = stateMachineAt(node.durable.log, node.server.volatile.lastApplied);
    }
    // The supported expectations read only `history.world`, so a stub history is enough.
    return checks.every(({ check, value }) => check({ world } as History, value) === '');
  }

  return {
    observer: safetyObserver(prepared, [...holds, ...breaks], ghostFields),
    goal: { matchesState: (cluster) => meetsExpectations(cluster) !== negated },
    named,
    seesCrashes: ['role', 'leader', 'members', 'learners'].some((name) => name in others),
  };
}

function parseExpectations(given: Expected): Expected {
  const values = Object.entries(withStandardKeys(given)).map(([name, value]) => {
    const parsed = v.safeParse(findExpectation(name)!.schema, value);
    if (!parsed.success) throw new UnsupportedQueryError(parsed.issues[0].message);
    return [name, parsed.output] as const;
  });
  return Object.fromEntries(values);
}
