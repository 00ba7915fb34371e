import * as v from 'valibot';
import { allTerms } from '../../../sim/state/ghost.ts';
import { serverSchema, recordSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { describeMismatch, serverOrNone } from './helpers.ts';

const term = v.pipe(v.string(), v.regex(/^\d{1,7}$/, 'A term must be a whole number, such as "2".'));

export const leaders = defineExpectation({
  id: 'leaders',
  schema: v.pipe(
    recordSchema('“leaders”', term, v.nullable(serverSchema('A leader'))),
    v.description('The first leader of each term, or null if the term has had no leader so far.'),
  ),
  check({ world: { ghost } }, wanted) {
    const leaderByTerm = new Map(
      ghost === null ? [] : Array.from(allTerms(ghost), ({ term, leaders }) => [term, leaders[0]?.server]),
    );
    const messages = Object.entries(wanted).map(([number, expected]) =>
      describeMismatch(
        `Leader of term ${number}`,
        expected ?? 'none',
        serverOrNone(leaderByTerm.get(Number(number)) ?? 0),
      ),
    );
    return messages.filter((sentence) => sentence !== '').join(' ');
  },
});
