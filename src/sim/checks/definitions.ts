/** The name and text of every check. The code of each check has its own file, and `monitor.ts` runs it. */
import type { CheckId, Violation } from '../state/types.ts';

export interface CheckDefinition {
  readonly id: CheckId;
  readonly label: string;
  readonly section: string;
  /** The property that must hold. */
  readonly statement: string;
  /** A violation in a few words. */
  readonly headline: (violation: Violation) => string;
  /** A violation as a sentence that names the servers and the index. */
  readonly sentence: (violation: Violation) => string;
}

const DEFINITIONS: Readonly<Record<CheckId, Omit<CheckDefinition, 'id'>>> = {
  electionSafety: {
    label: 'Election safety',
    section: '§5.2',
    statement: 'A term has at most one leader, ever.',
    headline: ({ term }) => `Two leaders in term ${term}`,
    sentence: ({ servers, term }) => `S${servers[0]} and S${servers[1]} have both been leader in term ${term}.`,
  },
  leaderAppendOnly: {
    label: 'Leader append-only',
    section: '§5.3',
    statement: 'A leader never removes or overwrites an entry of its own log; it only adds to it.',
    headline: ({ index, facts }) =>
      facts['lastApplied'] === undefined
        ? `A leader changed its entry ${index}`
        : `A leader dropped its entry ${index}`,
    sentence: ({ servers, index, term, facts }) =>
      facts['lastApplied'] === undefined
        ? `S${servers[0]}, leader of term ${term}, has changed its own entry ${index}.`
        : `S${servers[0]}, leader of term ${term}, has dropped its own entry ${index} without applying it.`,
  },
  logMatching: {
    label: 'Log matching',
    section: '§5.3',
    statement: 'Logs that hold an entry of the same index and term are identical up to that entry.',
    headline: ({ index }) => `Two versions of entry ${index}`,
    sentence: ({ servers, index, term }) =>
      `The log of S${servers[0]} holds an entry ${index} of term ${term} that does not fit the one that S${servers[1]} made.`,
  },
  leaderCompleteness: {
    label: 'Leader completeness',
    section: '§5.4',
    statement: 'An entry committed in some term is in the log of the leader of every later term.',
    headline: ({ index }) => `A leader without entry ${index}`,
    sentence: ({ servers, index, term, facts }) => {
      const committed = `${facts['claimed'] === 1 ? 'treated as committed' : 'committed'} in term ${facts['committedIn']}`;
      return facts['afterElection'] === 1
        ? `Entry ${index} is now ${committed}, but S${servers[0]} was already elected leader of term ${term} without it.`
        : `S${servers[0]} has become leader of term ${term} without entry ${index}, which was ${committed}.`;
    },
  },
  stateMachineSafety: {
    label: 'State machine safety',
    section: '§5.4.3',
    statement: 'If a server has applied an entry at an index, no server ever applies another entry there.',
    headline: ({ index, facts }) =>
      facts['snapshot'] === 1 ? `Two states after entry ${index}` : `Two commands at index ${index}`,
    sentence: ({ servers: [server, other], index, facts }) => {
      if (facts['snapshot'] === 1) return `S${server} and S${other} are in different states after entry ${index}.`;
      return `S${server} applies a different entry at index ${index} than ${other === server ? 'it did before' : `S${other} did`}.`;
    },
  },
  commitRule: {
    label: 'Commit rule',
    section: '§5.3, §5.4.2',
    statement: 'Servers advance commitIndex only over committed entries, and they agree on which entries those are.',
    headline: ({ index, facts }) =>
      facts['unacknowledged'] === 1 ? `Premature commit of entry ${index}` : `Conflict at index ${index}`,
    sentence: (violation) => {
      const { servers, index, facts } = violation;
      return `S${servers[0]} advances commitIndex to ${facts['commitIndex'] ?? index}, but ${commitRuleReason(violation)}.`;
    },
  },
  applyOrder: {
    label: 'Apply order',
    section: '§5.3',
    statement: 'A running server applies entries in log order, without skipping any or moving lastApplied back.',
    headline: ({ index, facts }) =>
      facts['back'] === undefined ? `Entry ${index} applied out of order` : 'A state machine is rolled back',
    sentence: ({ servers, index, facts }) =>
      facts['back'] === undefined
        ? `S${servers[0]} applies entry ${index} before entry ${facts['expected']}.`
        : `S${servers[0]} had applied entries up to ${facts['back']} and goes back to entry ${index}.`,
  },
};

/** The five safety properties in the order of Figure 3, then the early checks. The safety strip uses this order too. */
export const CHECKS: readonly CheckDefinition[] = (Object.keys(DEFINITIONS) as CheckId[]).map((id) => ({
  id,
  ...DEFINITIONS[id],
}));

function commitRuleReason({ index, term, facts }: Violation): string {
  const { unacknowledged, claimed, copies = 0, of = 0, currentTerm = term } = facts;
  if (unacknowledged !== 1) {
    return `a different entry ${index} ${claimed === 1 ? 'was already treated as' : 'is already'} committed`;
  }
  // Figure 8: there are enough replicas, but no entry from the leader's own term (§5.4.2).
  return term < currentTerm && 2 * copies > of
    ? `entry ${index} is not committed: it is on ${copies} of ${of} servers, but its term is ${term}, not the current term ${currentTerm}`
    : `entry ${index} is not committed: no majority has acknowledged it`;
}
