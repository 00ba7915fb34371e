/** Questions and the three endings as sentences. */
import { serverOrAny } from '../sim/conditions/definitions.ts';
import { getClaim } from './claims/index.ts';
import type { Index, Term } from '../raft/index.ts';
import { readModeOf } from '../sim/settings/read-modes.ts';
import { checkName } from '../sim/checks/index.ts';
import { type ConditionName, findCondition } from '../sim/conditions/index.ts';
import type { NamedCondition } from '../sim/conditions/parse.ts';
import { pluralize, plural, serverNames } from '../sim/util/english.ts';
import { boundsText } from './bounds.ts';
import type { ModelCheckBounds, ModelCheckProgress, ModelCheckQuery, QueryGoal } from './types.ts';

/** Put so that a run that is found answers it with "yes". */
export function queryText(query: ModelCheckQuery): string {
  const before = query.without ? ` before ${conditionText(query.without)}` : '';
  const { down = [] } = query;
  const during = down.length === 0 ? '' : ` while ${serverNames(down)} ${plural(down.length, 'is', 'are')} down`;
  if (query.kind !== 'claim') return `Can ${goalText(query)}${during}${before}?`;
  const { statement, kind } = getClaim(query.claim);
  return `Does any run ${kind === 'can' ? 'show' : 'refute'} this${before}? “${statement}”`;
}

const conditionText = ({ name, args }: NamedCondition): string => findCondition(name)!.sentence(args);

export const entryText = (index: Index, term?: Term): string =>
  term === undefined ? `entry ${index}` : `entry ${index} of term ${term}`;

const inTerm = (term: Term | undefined): string => (term === undefined ? '' : ` in term ${term}`);

function goalText(sought: Exclude<QueryGoal, { kind: 'claim' }>): string {
  switch (sought.kind) {
    case 'entryLost':
      return `${entryText(sought.index, sought.term)} still be lost`;
    case 'entryOverwritten':
      return `${entryText(sought.index, sought.term)} still be overwritten${sought.server ? ` on S${sought.server}` : ''}`;
    case 'entryCommitted':
      return sought.server === undefined
        ? `${entryText(sought.index, sought.term)} be committed`
        : `S${sought.server}, as leader, advance commitIndex to cover ${entryText(sought.index, sought.term)}`;
    case 'entryApplied':
      return `${serverOrAny(sought.server ?? 0, 'a server')} apply ${entryText(sought.index, sought.term)}`;
    case 'committedLost':
      return 'a committed entry be lost';
    case 'committedOverwritten':
      return 'a committed entry be overwritten';
    case 'wins': {
      const { server, next, term, lacking, lackingTerm } = sought;
      const wins = next ? 'be the next server to win an election' : 'still win an election';
      return `S${server} ${wins}${inTerm(term)}${lacking === undefined ? '' : ` without ${entryText(lacking, lackingTerm)}`}`;
    }
    case 'votes':
      return `S${sought.server} vote for S${sought.candidate}${inTerm(sought.term)}`;
    case 'breaks':
      return `${sought.property === 'any' ? 'a safety property' : checkName(sought.property)} be broken`;
    case 'staleRead':
      return `a client read an old value${sought.way === undefined ? '' : ` ${readModeOf(sought.way).how}`}`;
    case 'condition':
      return `it happen that ${conditionText(sought.condition)}`;
    case 'expect':
      return `${JSON.stringify(sought.expect)} ${sought.not ? 'fail' : 'come true'}`;
    case 'logs':
      return 'these logs come about';
  }
}

/** By question kind or condition name. */
const DEFINITIONS: Readonly<Partial<Record<QueryGoal['kind'] | ConditionName, string>>> = {
  entryLost:
    'An entry is lost when no server holds it anymore, or a server’s commitIndex covers another entry at its index.',
  entryOverwritten:
    'An entry is overwritten when a follower deletes it because its log conflicts with the leader’s (§5.3).',
  entryCommitted:
    'An entry is committed when the leader that created it has replicated it on a majority, or a later entry in the same log is committed (§5.3).',
  voteSplits:
    'In a split vote, a term has two or more candidates and none of them can get a majority from the available servers (§5.2).',
  twoLeaders:
    'Two leaders in different terms are normal in Raft. Election Safety only rules out two leaders in the same term.',
};

/** Defines the term that the question uses, where readers could take it in more than one way; otherwise ''. */
export const definitionFor = (query: ModelCheckQuery): string =>
  DEFINITIONS[query.kind === 'condition' ? query.condition.name : query.kind] ?? '';

/** "3,141 states" */
export const statesText = (states: number): string =>
  `${states.toLocaleString('en-US')} ${states === 1 ? 'state' : 'states'}`;

/** A search without an ending was stopped. */
export function resultText({ result, states, depth }: ModelCheckProgress, bounds: ModelCheckBounds): string {
  if (result?.kind === 'found') {
    const { length } = result.witness.steps;
    if (length === 0) return 'Yes. It is so already.';
    const steps = pluralize(length, 'step', 'steps');
    return result.shortest
      ? `Yes. Here is the shortest run, of ${steps}.`
      : `Yes. Here is a run of ${steps}. There may be a shorter one.`;
  }
  if (result?.kind === 'none') {
    const beyond = result.exhausted ? 'more steps reach no other' : 'longer runs are not checked';
    return `No, within these bounds: ${boundsText(bounds)}. That covers ${statesText(states)}, and ${beyond}.`;
  }
  const why = result === null ? 'it was stopped after' : 'it has no room for more than';
  return `Not finished: ${why} ${statesText(states)}. No run of up to ${pluralize(depth, 'step', 'steps')} shows it.`;
}
