import type { CheckDefinition } from './define.ts';
import { termGhost } from '../state/ghost.ts';

export const electionSafety: CheckDefinition<'electionSafety'> = {
  id: 'electionSafety',
  label: 'Election safety',
  section: '§5.2',
  statement: 'A term has at most one leader, ever.',
  headline: ({ term }) => `Two leaders in term ${term}`,
  sentence: ({ servers, term }) => `S${servers[0]} and S${servers[1]} have both been leader in term ${term}.`,
  /** A statement about the whole history: two leaders of one term at different times break it as well. */
  watch: {
    elected: ({ ghost, server, after, report }) => {
      const term = after.persistent.currentTerm;
      const first = termGhost(ghost, term)?.leaders[0];
      if (first === undefined || first.server === server) return;
      report('electionSafety', {
        against: first.electedBy,
        servers: [first.server, server],
        index: 0,
        term,
        facts: {},
      });
    },
  },
};
