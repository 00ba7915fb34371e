/** Each kind of question, put to a prepared world. */
import { knowing } from '../../explorer/known.ts';
import type { Claim } from '../../explorer/claims/claim.ts';
import { claimNamed } from '../../explorer/claims/index.ts';
import { beginningOf } from '../../explorer/search.ts';
import type { ReadWay, ServerId } from '../../raft/index.ts';
import { type NamedCondition, parseCondition } from '../../sim/conditions/parse.ts';
import { counted, serverNames } from '../../sim/english.ts';
import { type CheckId, CHECKS, type World } from '../../sim/index.ts';
import { whyNotJudged } from '../judged.ts';
import { newcomersWithin } from '../model.ts';
import type { Bounds, Question, Sought } from '../types.ts';
import { type Aim, demandServer, Unaskable } from './aim.ts';
import { avoiding, isOrComesTrue } from './conditions.ts';
import { votes, wins } from './elections.ts';
import {
  committedLost,
  committedOverwritten,
  entryApplied,
  entryCommitted,
  entryLost,
  entryOverwritten,
} from './entries.ts';
import { expected } from './expectations.ts';
import { logsAre } from './logs.ts';
import { staleRead } from './stale-read.ts';
import { type Watched, watching } from './watching.ts';

/** Takes a question from `resolveQuestion`. Throws `Unaskable`. */
export function aimOf(world: World, question: Question, bounds: Bounds): Aim {
  const reason = whyNotJudged(question);
  if (reason !== null) throw new Unaskable(reason);
  const aim = aimAt(world, question, bounds);
  const limited = question.down === undefined ? aim : keepingDown(aim, world, question.down, bounds);
  return question.without === undefined ? limited : avoiding(limited, world, valid(world, question.without, bounds));
}

/** The servers have already crashed. Taking no part in the search keeps them from restarting. */
function keepingDown(aim: Aim, { nodes }: World, down: readonly ServerId[], bounds: Bounds): Aim {
  const all = Array.from({ length: nodes.length + newcomersWithin(bounds) }, (_, i) => i + 1);
  const among = (aim.narrows?.among ?? all).filter((id) => !down.includes(id));
  return { ...aim, narrows: { ...aim.narrows, among } };
}

function aimAt(world: World, sought: Sought, bounds: Bounds): Aim {
  if ('server' in sought) demandServer(world, sought.server, newcomersWithin(bounds));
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
      return wins(world, sought);
    case 'votes':
      demandServer(world, sought.candidate, newcomersWithin(bounds));
      return votes(sought);
    case 'breaks':
      return breaks(world, sought.property);
    case 'staleRead':
      if (bounds.reads === 0) throw new Unaskable('It takes a read to see an old value, and the bounds allow none.');
      return staleRead(world, sought.way as ReadWay);
    case 'condition': {
      const condition = valid(world, sought.condition, bounds);
      return condition.name === 'violation'
        ? breaks(world, condition.args['property'] as CheckId)
        : isOrComesTrue(world, condition);
    }
    case 'expect':
      return expected(world, sought.expect, sought.not === true, bounds);
    case 'logs':
      return logsAre(world, sought.logs, bounds);
    case 'claim':
      return claimed(world, claimNamed(sought.claim));
  }
}

function claimed({ options: { voters } }: World, claim: Claim): Aim {
  const { entries = Infinity, among = voters } = claim.bounds;
  const assumes = [];
  if (entries > 0 && entries < Infinity)
    assumes.push(`No write makes a log longer than ${counted(entries, 'entry', 'entries')}.`);
  if (among !== voters) assumes.push(`Only ${serverNames(among)} take part.`);
  const observer = knowing(beginningOf(claim).ghost);
  return {
    observer,
    goal: claim,
    named: claim.named ? voters : [],
    seesMessages: true,
    narrows: { entries, among },
    assumes,
  };
}

function breaks(world: World, property: CheckId | 'any'): Aim<Watched> {
  // The commit rule fails no later than State Machine Safety does, and it needs no record of the applied entries.
  const properties =
    property === 'any' ? CHECKS.map(({ id }) => id).filter((id) => id !== 'stateMachineSafety') : [property];
  return { observer: watching(world, properties), goal: { reached: ({ ghost }) => ghost.broken.length > 0 } };
}

function valid(world: World, given: NamedCondition, bounds: Bounds): NamedCondition {
  const parsed = parseCondition(given);
  if (!parsed.ok) throw new Unaskable(parsed.problem);
  const { server } = parsed.condition.args;
  if (server) demandServer(world, Number(server), newcomersWithin(bounds));
  return parsed.condition;
}
