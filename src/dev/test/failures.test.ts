import { expect, test } from 'vitest';
import { root } from '../setup/install.mjs';
import { browserOutcome, tell, unitOutcome } from './failures.mjs';

test('of unit tests: each that failed, where it is, and why', () => {
  const failed = {
    status: 'failed',
    fullName: 'a log is never shortened',
    location: { line: 7, column: 1 },
    failureMessages: [`AssertionError: 1\n    at ${root}src/a.test.ts:9:3\n    at ${root}node_modules/vitest/x.js:1:1`],
  };
  const outcome = unitOutcome({
    numPassedTests: 4,
    numFailedTests: 1,
    testResults: [
      { name: `${root}src/a.test.ts`, message: '', assertionResults: [{ status: 'passed' }, failed] },
      { name: `${root}src/b.test.ts`, message: 'Cannot find b', assertionResults: [] },
    ],
  });
  expect(outcome).toEqual({
    count: { passed: 4, failed: 1, skipped: 0 },
    failures: [
      {
        place: 'src/a.test.ts:7',
        title: 'a log is never shortened',
        message: 'AssertionError: 1\n    at src/a.test.ts:9:3',
      },
      { place: 'src/b.test.ts', title: '', message: 'Cannot find b' },
    ],
  });
});

test('of browser tests: without colours, by the line that runs it alone', () => {
  const errors = [{ stack: '\u001b[31mError: no button\u001b[39m' }];
  const spec = { title: 'is there', file: 'a.spec.ts', line: 3, ok: false, tests: [{ results: [{ errors }] }] };
  const again = {
    title: 'comes late',
    file: 'a.spec.ts',
    line: 9,
    ok: true,
    tests: [{ status: 'flaky', results: [] }],
  };
  const suites = [{ title: 'a.spec.ts', suites: [{ title: 'a button', specs: [spec, { ...spec, ok: true }, again] }] }];
  expect(browserOutcome({ stats: { expected: 1, unexpected: 1, flaky: 1 }, suites })).toEqual({
    count: { passed: 2, failed: 1, skipped: 0 },
    unsteady: ['e2e/a.spec.ts:9 comes late'],
    failures: [{ place: 'e2e/a.spec.ts:3', title: 'a button is there', message: 'Error: no button' }],
  });
});

test('what failed comes first, then why, then how to run it alone; of very many the names suffice', () => {
  const failure = { place: 'src/a.test.ts:7', title: 'a log', message: 'too short\n' };
  expect(tell([failure])).toBe('  src/a.test.ts:7 a log\n    too short\n    Alone: npm test -- src/a.test.ts:7');
  const many = tell(Array.from({ length: 12 }, () => ({ ...failure, message: 'x\n'.repeat(99) })));
  expect(many.match(/Alone/g)).toHaveLength(10);
  expect(many.match(/and 69 lines more/g)).toHaveLength(10);
  expect(many.match(/a log/g)).toHaveLength(12);
});
