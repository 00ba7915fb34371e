import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as clients from './testing/clients-example.ts';
import * as example from './testing/example.ts';
import * as extensions from './testing/extensions-example.ts';
import * as members from './testing/membership-example.ts';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

test.each([
  'testing/example.ts',
  'testing/extensions-example.ts',
  'testing/membership-example.ts',
  'testing/clients-example.ts',
])('the README shows %s exactly', (path) => {
  const [, after] = read('README.md').split(`<!-- ${path} -->\n\n\`\`\`ts\n`);
  const [code] = after!.split('```');
  expect(code).toBe(read(path).replace("'../index.ts'", "'./index.ts'"));
});

test('the examples produce the results that their comments state', () => {
  expect(example).toMatchObject({ commitIndex: 1, reasons: ['LR-4 acted', 'CM-1 refused'], answers: 0, claimed: 2 });
  expect(extensions).toMatchObject({
    kept: [0, 3],
    restored: 'x=1 y=2',
    told: 'TimeoutNowRequest',
    refused: 1,
    taken: ['persist', 'send'],
  });
  expect(clients).toMatchObject({
    waitsFor: 'round',
    answer: { status: 'read', index: 1 },
    outcome: 'repeated',
    response: '1',
  });
  expect(members).toMatchObject({
    meanwhile: [1, 2, 3],
    then: [1, 2, 3, 4],
    roles: ['candidate', 'leader'],
    result: 'lost',
    committed: 5,
    next: { voters: [3, 4, 5], outgoing: [1, 2, 3], learners: [] },
  });
});
