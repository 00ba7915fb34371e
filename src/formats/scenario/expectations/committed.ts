import * as v from 'valibot';
import { toArray } from '../../../sim/index.ts';
import { logSchema } from '../values/log-terms.ts';
import { defineExpectation } from './define.ts';
import { describeMismatch, quoted } from './helpers.ts';

/**
 * Checks which entries are actually committed, whether or not any server knows it. Entries that a server only considers
 * committed because of a broken rule don't count.
 */
export const committed = defineExpectation({
  id: 'committed',
  schema: v.pipe(
    logSchema('“committed”'),
    v.description(
      'The terms of all committed entries. An entry is included even if no server knows that it is committed.',
    ),
  ),
  check({ world: { ghost: globalRecord } }, expected) {
    // The ledger lists committed entries. A `claimed` row was only treated as committed by some server.
    const rows = globalRecord === null ? [] : toArray(globalRecord.ledger);
    const firstWronglyCommitted = rows.findIndex((row) => row.claimed);
    const committedRows = firstWronglyCommitted < 0 ? rows : rows.slice(0, firstWronglyCommitted);
    return describeMismatch(
      'Terms of the committed entries',
      quoted(expected),
      quoted(committedRows.map(({ entry }) => entry.term).join(' ')),
    );
  },
});
