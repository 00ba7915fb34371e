import * as v from 'valibot';
import { toArray } from '../../../sim/index.ts';
import { logSchema } from '../values/log-terms.ts';
import { defineExpectation } from './define.ts';
import { describeMismatch, quoteLogTerms } from './helpers.ts';

/**
 * Checks which entries are actually committed, whether or not any server knows it. Entries that a server only considers
 * committed because of a disabled rule don't count.
 */
export const committed = defineExpectation({
  id: 'committed',
  schema: v.pipe(
    logSchema('“committed”'),
    v.description(
      'The terms of all committed entries. An entry is included even if no server knows that it is committed.',
    ),
  ),
  check({ world: { ghostState } }, expected) {
    const rows = ghostState === null ? [] : toArray(ghostState.committedRecords);
    const firstWronglyCommitted = rows.findIndex((row) => row.isOnlyTreatedAsCommitted);
    const committedRows = firstWronglyCommitted < 0 ? rows : rows.slice(0, firstWronglyCommitted);
    return describeMismatch(
      'Terms of the committed entries',
      quoteLogTerms(expected),
      quoteLogTerms(committedRows.map(({ entry }) => entry.term).join(' ')),
    );
  },
});
