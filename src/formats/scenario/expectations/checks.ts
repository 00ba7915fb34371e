/** Safety properties by whether they have held so far. */
import * as v from 'valibot';
import type { History } from '../../../history/index.ts';
import { checkOf, CHECKS, isEarlyCheck, toArray, type Violation, violationSentence } from '../../../sim/index.ts';
import { isCoveredBy } from '../check-names.ts';
import { listSchema, keywordSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';

const NAMES = CHECKS.map(({ id }) => id);
const names = (id: string, description: string) =>
  v.pipe(listSchema(`“${id}”`, keywordSchema('A property', NAMES), NAMES.length), v.description(description));

export const holds = defineExpectation({
  id: 'holds',
  schema: names('holds', 'Safety properties and stricter checks that must not have been violated so far.'),
  check: (history, wanted) =>
    wanted
      .map((check) => firstOf(history, check))
      .flatMap((broken) =>
        broken ? [`${checkOf(broken.check).label}: expected no violation, got one. ${violationSentence(broken)}`] : [],
      )
      .join(' '),
});

export const breaks = defineExpectation({
  id: 'breaks',
  schema: names(
    'breaks',
    'Safety properties and stricter checks that must have been violated by this point. If the list contains neither commitRule nor applyOrder, stateMachineSafety also covers those two.',
  ),
  check: ({ world }, wanted) => {
    const isExact = wanted.some(isEarlyCheck);
    const failed = toArray(world.violations).map(({ check }) => check);
    return wanted
      .filter((named) => !failed.some((check) => (isExact ? check === named : isCoveredBy(check, named))))
      .map((named) => `${checkOf(named).label}: expected a violation, got none.`)
      .join(' ');
  },
});

const firstOf = ({ world }: History, check: string): Violation | undefined =>
  toArray(world.violations).find((violation) => violation.check === check);
