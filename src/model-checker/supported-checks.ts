/** What a search can judge. All else is refused: a "no" would teach something false. */
import type { ExpectationName } from '../formats/scenario/expectations/index.ts';
import type { ConditionName } from '../sim/conditions/index.ts';
import type { NamedCondition } from '../sim/conditions/parse.ts';
import { formatList } from '../sim/util/english.ts';
import type { ModelCheckQuery } from './types.ts';

/** `server`: the one that an event changes. `cluster`: all running servers, when one changes its role, votes or applies an entry. */
type ConditionScope = 'server' | 'cluster' | 'messages' | 'crashes' | 'clients' | 'checks';

/** A condition that is not listed is refused. */
export const SUPPORTED_CONDITIONS: Readonly<Partial<Record<ConditionName, ConditionScope>>> = {
  leaderElected: 'server',
  startsElection: 'server',
  asksFirst: 'server',
  voteRefused: 'messages',
  voteSplits: 'cluster',
  candidateTimesOut: 'server',
  twoLeaders: 'cluster',
  leaderResigns: 'server',
  successorStarts: 'server',
  termReaches: 'server',
  commits: 'server',
  applies: 'server',
  logsAgree: 'cluster',
  entryRemoved: 'server',
  snapshotInstalled: 'server',
  waitsForOwnTerm: 'server',
  membersChange: 'server',
  becomesVoter: 'server',
  messageArrives: 'messages',
  clientHears: 'clients',
  serverCrashes: 'crashes',
  serverRestarts: 'crashes',
  violation: 'checks',
};

/** Those that speak of a state. The others count events, or follow clients. */
export const SUPPORTED_EXPECTATIONS: readonly string[] = [
  ...(['log', 'leader', 'leaders', 'role', 'currentTerm', 'votedFor', 'commitIndex', 'lastApplied'] as const),
  ...(['lastIncludedIndex', 'nextIndex', 'matchIndex', 'members', 'learners', 'configuration', 'committed'] as const),
  ...(['store', 'holds', 'breaks'] as const),
] satisfies readonly ExpectationName[];

/** Null where it can be judged. */
export function whyUnsupported(query: ModelCheckQuery): string | null {
  const { without } = query;
  if (without?.name === 'violation')
    return 'To leave out runs that break a property, ask for an expectation with “holds”.';
  return (without && whyConditionUnsupported(without)) ?? whyGoalUnsupported(query);
}

function whyGoalUnsupported(query: ModelCheckQuery): string | null {
  switch (query.kind) {
    case 'condition':
      return whyConditionUnsupported(query.condition);
    case 'expect': {
      const names = Object.keys(query.expect);
      const other = names.find((name) => !SUPPORTED_EXPECTATIONS.includes(name));
      if (names.length > 0 && other === undefined) return null;
      const what = other === undefined ? 'an empty expectation' : `“${other}”`;
      return `The search cannot judge ${what}. It judges what a state shows: ${formatList(SUPPORTED_EXPECTATIONS, 'and')}.`;
    }
    case 'staleRead':
      if (query.way === 'lease')
        return 'A lease rests on clocks, and the search has no time. Choose another way to read.';
      return query.way === 'log'
        ? 'A read through the log is an entry like any other. Ask whether a safety property can be broken.'
        : null;
    default:
      return null;
  }
}

function whyConditionUnsupported({ name, args }: NamedCondition): string | null {
  if (name === 'networkParts' || name === 'networkHeals') {
    return 'The search cuts no links. It may lose any message, which covers every partition.';
  }
  if (name === 'clientWrites' || name === 'clientReads' || args['kind'] === 'clientRequest') {
    return 'A client can send a request at any time. Ask what comes of it.';
  }
  if (name === 'clientHears' && args['outcome'] !== 'done') {
    return 'When a client stops waiting depends on time, and the search has none. It can judge the outcome “done”.';
  }
  if (name === 'leaseRenewed') return 'A lease rests on clocks, and the search has no time.';
  if (name === 'notLinearizable')
    return 'The search keeps no history of clients. Ask whether a client can read an old value.';
  if (SUPPORTED_CONDITIONS[name] !== undefined && !String(args['kind']).startsWith('readIndex')) return null;
  return 'The search cannot judge that: its clients have no names and no sessions, send each write once, and read only to look for an old value.';
}
