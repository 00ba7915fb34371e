import { expect, test } from 'vitest';
import { readLink } from '../index.ts';
import { writeModelCheckLink } from './model-check.ts';
import { packValue } from './packed-value.ts';

test('a link has the released ids of disabled rules', async () => {
  const query = { start: { kind: 'rule', rule: 'commitsToEndOfLog', disabledRule: 'skipsCatchUp' } };
  const releasedQuery = { start: { kind: 'rule', rule: 'commitsOwnEnd', disabledRule: 'addsBehind' } };
  const link = `#model-checker?query=${await packValue([releasedQuery])}`;
  expect(await writeModelCheckLink({ query, startInRun: null })).toBe(link);
  expect(await readLink(link)).toMatchObject({ modelCheck: { query } });
});
