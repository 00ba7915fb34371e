import { readdirSync, readFileSync } from 'node:fs';
import { toJsonSchema } from '@valibot/to-json-schema';
import { format } from 'oxfmt';
import { describe, expect, test } from 'vitest';
import { CONDITIONS } from '../../../sim/conditions/index.ts';
import { readScenario } from './reader.ts';
import { askSchema, STEP_KINDS, expectSchema, fileSchema, stepSchema, whenSchema } from './schema.ts';

// `npx vitest run src/formats/scenario/file/schema.test.ts -u` writes the file anew.
test('the schema that editors complete files from says what files may say', async () => {
  const definitions = { step: stepSchema, when: whenSchema, ask: askSchema, expect: expectSchema };
  // Checks that JSON Schema has no words for, such as three decimals, are left to the reader.
  const schema = toJsonSchema(fileSchema, { definitions, errorMode: 'ignore' });
  const { code } = await format('scenario.schema.json', JSON.stringify(schema), { printWidth: 120 });
  await expect(code).toMatchFileSnapshot('../../../../public/scenario.schema.json');
});

// A file puts the arguments beside these words.
test.each([...STEP_KINDS, ...CONDITIONS].map((declared) => [declared.id, declared] as const))(
  'no argument of %s is called like a word of steps',
  (_, { params }) => {
    const words = ['at', 'n', 'after', 'when', 'do', 'note', 'ask', 'label', 'expect', 'condition', 'within'];
    expect(params.map(({ name }) => name).filter((name) => words.includes(name))).toEqual([]);
  },
);

test('no command and verb share a name', () => {
  expect(new Set(STEP_KINDS.map(({ id }) => id)).size).toBe(STEP_KINDS.length);
});

const library = new URL('../../../content/scenarios/', import.meta.url);
const files = readdirSync(library, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.json'));
describe('the library', () => {
  test.each(files)('%s is a valid file', (name) => {
    const read = readScenario(readFileSync(new URL(name, library), 'utf8'));
    expect(read.ok ? [] : read.problems).toEqual([]);
  });
});
