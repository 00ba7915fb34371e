/** Each kind of question, put to a prepared world. */
import { commitObserver } from '../engine/commit-ghost.ts';
import type { Claim } from '../claims/claim.ts';
import { getClaim } from '../claims/index.ts';
import { clusterAfterScript } from '../engine/standalone-search.ts';
import type { ReadMode, ServerId } from '../../raft/index.ts';
import { type NamedCondition, parseCondition } from '../../sim/conditions/parse.ts';
import { pluralize, serverNames } from '../../sim/util/english.ts';
import { type CheckId, CHECKS, type World } from '../../sim/index.ts';
import { whyUnsupported } from '../supported-checks.ts';
import { newServersWithin } from '../model.ts';
import type { ModelCheckBounds, ModelCheckQuery, QueryGoal } from '../types.ts';
import { type SearchTarget, requireServer, UnsupportedQueryError } from '../search-target.ts';
import { avoidCondition, conditionTarget } from './conditions.ts';
import { votesTarget, winsTarget } from './elections.ts';
import {
  committedLost,
  committedOverwritten,
  entryApplied,
  entryCommitted,
  entryLost,
  entryOverwritten,
} from './entries.ts';
import { expectationTarget } from './expectations.ts';
import { logsTarget } from './logs.ts';
import { staleReadTarget } from './stale-read.ts';
import { type SafetyGhost, safetyObserver } from './safety-observer.ts';

/** Takes a query from `resolveQuery`. Throws `UnsupportedQueryError`. */
export function targetForQuery(world: World, query: ModelCheckQuery, bounds: ModelCheckBounds): SearchTarget {
  const reason = whyUnsupported(query);
  if (reason !== null) throw new UnsupportedQueryError(reason);
  const target = targetForGoal(world, query, bounds);
  const limited = query.down === undefined ? target : keepingDown(target, world, query.down, bounds);
  return query.without === undefined ? limited : avoidCondition(limited, world, valid(world, query.without, bounds));
}

/** The servers have already crashed. Taking no part in the search keeps them from restarting. */
function keepingDown(
  target: SearchTarget,
  { nodes }: World,
  down: readonly ServerId[],
  bounds: ModelCheckBounds,
): SearchTarget {
  const all = Array.from({ length: nodes.length + newServersWithin(bounds) }, (_, i) => i + 1);
  const among = (target.extraBounds?.among ?? all).filter((id) => !down.includes(id));
  return { ...target, extraBounds: { ...target.extraBounds, among } };
}

function targetForGoal(world: World, sought: QueryGoal, bounds: ModelCheckBounds): SearchTarget {
  if ('server' in sought) requireServer(world, sought.server, newServersWithin(bounds));
  switch (sought.kind) {
    case 'entryLost':
      return entryLost(world, sought);
    case 'entryOverwritten':
      return entryOverwritten(world, sought);
    case 'entryCommitted':
      return entryCommitted(world, sought);
    case 'entryApplied':
      return entryApplied(world, sought);
    case 'committedLost':
      return committedLost(world);
    case 'committedOverwritten':
      return committedOverwritten(world);
    case 'wins':
      return winsTarget(world, sought);
    case 'votes':
      requireServer(world, sought.candidate, newServersWithin(bounds));
      return votesTarget(sought);
    case 'breaks':
      return violationTarget(world, sought.property);
    case 'staleRead':
      if (bounds.reads === 0)
        throw new UnsupportedQueryError(
          'Finding a stale read requires a client read, but the bounds allow none. Set the bound on client reads to 1.',
        );
      return staleReadTarget(world, sought.way as ReadMode);
    case 'condition': {
      const condition = valid(world, sought.condition, bounds);
      return condition.name === 'violation'
        ? violationTarget(world, condition.args['property'] as CheckId)
        : conditionTarget(world, condition);
    }
    case 'expect':
      return expectationTarget(world, sought.expect, sought.not === true, bounds);
    case 'logs':
      return logsTarget(world, sought.logs, bounds);
    case 'claim':
      return claimTarget(world, getClaim(sought.claim));
  }
}

function claimTarget({ options: { voters } }: World, claim: Claim): SearchTarget {
  const { entries = Infinity, among = voters } = claim.bounds;
  const assumptions = [];
  if (entries > 0 && entries < Infinity)
    assumptions.push(`Clients stop writing once the leader’s log has ${pluralize(entries, 'entry', 'entries')}.`);
  if (among !== voters) assumptions.push(`Only ${serverNames(among)} send and receive messages.`);
  const observer = commitObserver(clusterAfterScript(claim).ghost);
  return {
    observer,
    goal: claim,
    named: claim.named ? voters : [],
    seesMessages: true,
    extraBounds: { entries, among },
    assumptions,
  };
}

function violationTarget(world: World, property: CheckId | 'any'): SearchTarget<SafetyGhost> {
  // The commit rule fails no later than State Machine Safety does, and it needs no record of the applied entries.
  const properties =
    property === 'any' ? CHECKS.map(({ id }) => id).filter((id) => id !== 'stateMachineSafety') : [property];
  return {
    observer: safetyObserver(world, properties),
    goal: { matchesState: ({ ghost }) => ghost.broken.length > 0 },
  };
}

function valid(world: World, given: NamedCondition, bounds: ModelCheckBounds): NamedCondition {
  const parsed = parseCondition(given);
  if (!parsed.ok) throw new UnsupportedQueryError(parsed.problem);
  const { server } = parsed.condition.args;
  if (server) requireServer(world, Number(server), newServersWithin(bounds));
  return parsed.condition;
}
