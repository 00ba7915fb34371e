// What the runners' reports say, in one form: how many tests ran, and what failed.
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { root } from '../setup/install.mjs';

/** @typedef {{ passed: number, failed: number, skipped: number }} Count */
/** @typedef {{ place: string, title: string, message: string }} Failure `place`: what runs it alone. */
/** @typedef {{ count: Count, failures: readonly Failure[], unsteady?: readonly string[] }} Outcome `unsteady`: passed only when tried again. */

/** Of one failure so many lines are told, and of so many failures. */
const MOST_LINES = 30;
const MOST_FAILURES = 10;

/**
 * Of Vitest's report.
 * @param {Record<string, any>} report
 * @returns {Outcome}
 */
export function unitOutcome(report) {
  const { numPassedTests = 0, numFailedTests = 0, numPendingTests = 0, numTodoTests = 0, testResults = [] } = report;
  /** @type {Failure[]} */
  const failures = [];
  for (const { name, message, assertionResults } of testResults) {
    const file = pathOf(name);
    // A file that could not be read has no tests.
    if (message) failures.push({ place: file, title: '', message: plain(message) });
    for (const { status, fullName, location, failureMessages = [] } of assertionResults)
      if (status === 'failed') {
        const place = location ? `${file}:${location.line}` : file;
        failures.push({ place, title: fullName, message: plain(failureMessages.join('\n')) });
      }
  }
  return {
    count: { passed: numPassedTests, failed: numFailedTests, skipped: numPendingTests + numTodoTests },
    failures,
  };
}

/**
 * Of Playwright's report.
 * @param {Record<string, any>} report
 * @returns {Outcome}
 */
export function browserOutcome({ stats = {}, suites = [], errors = [] }) {
  /** @type {Failure[]} */
  const failures = errors.map((/** @type {any} */ error) => ({ place: 'e2e', title: '', message: textOf(error) }));
  /** @type {string[]} */
  const unsteady = [];
  const visit = (/** @type {any} */ suite, /** @type {string[]} */ titles) => {
    for (const { title, file, line, ok, tests } of suite.specs ?? []) {
      if (tests.some((/** @type {any} */ { status }) => status === 'flaky'))
        unsteady.push(`e2e/${file}:${line} ${title}`);
      if (ok) continue;
      const [last] = tests.flatMap((/** @type {any} */ { results }) => results).slice(-1);
      const message = (last?.errors ?? []).map(textOf).join('\n\n');
      failures.push({ place: `e2e/${file}:${line}`, title: [...titles, title].join(' '), message });
    }
    for (const inner of suite.suites ?? []) visit(inner, [...titles, inner.title]);
  };
  for (const suite of suites) visit(suite, []);
  const { expected = 0, flaky = 0, unexpected = 0, skipped = 0 } = stats;
  return { count: { passed: expected + flaky, failed: unexpected, skipped }, failures, unsteady };
}

/**
 * What failed, why, and how to run it alone.
 * @param {readonly Failure[]} failures
 */
export function tell(failures) {
  const told = failures.slice(0, MOST_FAILURES).map(({ place, title, message }) => {
    const lines = message.trimEnd().split('\n');
    const rest = lines.length > MOST_LINES ? [`... and ${lines.length - MOST_LINES} lines more`] : [];
    const said = [...lines.slice(0, MOST_LINES), ...rest].map((line) => `    ${line}`.trimEnd());
    return [`  ${place} ${title}`.trimEnd(), ...said, `    Alone: npm test -- ${place}`].join('\n');
  });
  const others = failures.slice(MOST_FAILURES).map(({ place, title }) => `  ${place} ${title}`.trimEnd());
  return [...told, others.join('\n')].filter(Boolean).join('\n\n');
}

/** @param {{ stack?: string, message?: string, value?: string }} error */
const textOf = ({ stack, message, value }) => plain(stack ?? message ?? value ?? '');

/**
 * Without colours, and without the runners' own part of the way there.
 * @param {string} text
 */
function plain(text) {
  return stripVTControlCharacters(text)
    .split('\n')
    .filter((line) => !/^\s+at .*(node_modules|node:)/.test(line))
    .join('\n')
    .replaceAll(root, '');
}

/** @param {string} path */
const pathOf = (path) => relative(root, path).replaceAll('\\', '/');
