import * as v from 'valibot';
import { toArray } from '../../../sim/index.ts';
import { logSchema } from '../values/log-terms.ts';
import { defineExpectation } from './define.ts';
import { describeMismatch, quoted } from './helpers.ts';

/** Whether or not anybody knows. An entry that a broken rule made somebody take for committed is not. */
export const committed = defineExpectation({
  id: 'committed',
  schema: v.pipe(
    logSchema('“committed”'),
    v.description('The terms of all committed entries, whether or not any server knows that they are committed.'),
  ),
  check({ world: { ghost } }, wanted) {
    const rows = ghost === null ? [] : toArray(ghost.ledger);
    const claimed = rows.findIndex((row) => row.claimed);
    const really = claimed < 0 ? rows : rows.slice(0, claimed);
    return describeMismatch(
      'Terms of the committed entries',
      quoted(wanted),
      quoted(really.map(({ entry }) => entry.term).join(' ')),
    );
  },
});
