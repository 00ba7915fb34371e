import { entryAt, lastIndex, sameEntry, termAt } from '../../raft/core/log.ts';
import type { CheckDefinition } from './define.ts';
import { createdAt, termGhost } from '../state/ghost.ts';

export const logMatching: CheckDefinition<'logMatching'> = {
  id: 'logMatching',
  label: 'Log matching',
  section: '§5.3',
  statement: 'Logs that hold an entry of the same index and term are identical up to that entry.',
  headline: ({ index }) => `Two versions of entry ${index}`,
  sentence: ({ servers, index, term }) =>
    `The log of S${servers[0]} holds an entry ${index} of term ${term} that does not fit the one that S${servers[1]} made.`,
  /**
   * Instead of comparing logs with each other: an (index, term) is one entry for ever, and each entry names the term
   * of the one before it. By induction, logs that agree at one index then agree up to there.
   */
  watch: {
    logChanged: ({ ghost, server, after, report }, from) => {
      const { log } = after.persistent;
      for (let index = from; index <= lastIndex(log); index++) {
        const entry = entryAt(log, index)!;
        const term = termGhost(ghost, entry.term);
        const creation = term === null ? undefined : createdAt(term, entry.index);
        // It is made here and now.
        if (creation === undefined) continue;
        const prevTerm = termAt(log, index - 1);
        const inPlace = entry.index === index && entry.prevTerm === prevTerm;
        if (inPlace && sameEntry(creation.entry, entry)) continue;
        report('logMatching', {
          against: creation.event,
          servers: [server, creation.server],
          index,
          term: entry.term,
          facts: { prevTerm, madeAfterTerm: creation.entry.prevTerm },
        });
      }
    },
  },
};
