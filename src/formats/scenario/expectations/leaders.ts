import * as v from 'valibot';
import { allTerms } from '../../../sim/state/ghost.ts';
import { serverSchema, recordSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { describeMismatch, serverOrNobody } from './helpers.ts';

const term = v.pipe(v.string(), v.regex(/^\d{1,7}$/, 'A term must be a whole number, such as "2".'));

export const leaders = defineExpectation({
  id: 'leaders',
  schema: v.pipe(
    recordSchema('“leaders”', term, v.nullable(serverSchema('A leader'))),
    v.description('Who was first to lead each term; null for nobody so far.'),
  ),
  check({ world: { ghost } }, wanted) {
    const led = new Map(
      ghost === null ? [] : Array.from(allTerms(ghost), ({ term, leaders }) => [term, leaders[0]?.server]),
    );
    const said = Object.entries(wanted).map(([number, expected]) =>
      describeMismatch(
        `The leader of term ${number}`,
        expected ?? 'nobody',
        serverOrNobody(led.get(Number(number)) ?? 0),
      ),
    );
    return said.filter((sentence) => sentence !== '').join(' ');
  },
});
